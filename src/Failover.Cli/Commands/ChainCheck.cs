using Failover.Audit;

namespace Failover.Cli.Commands;

/// <summary>
/// Verifies the hash chain incrementally, in bounded memory. Record numbers may go back in two cases: a member repeats identical records
/// after its file was moved away, and a reinitialized or recovered cluster begins a new history.
/// </summary>
/// <param name="expectedHead">The hash for <see cref="FindExpectedHead"/>, or null.</param>
internal sealed class ChainCheck(string? expectedHead = null)
{
    private readonly List<NewHistory> _newHistories = [];
    private AuditSequence? _current;

    /// <summary>Records below the known numbers. They are a repetition or a new history, which shows when they reach one.</summary>
    private AuditSequence? _undecided;

    private AuditRecord? _lastRead;
    private AuditRecord? _expected;
    private long _expectedLine;
    private long _first;
    private long _count;
    private long _repeated;

    /// <summary>The first record that breaks the chain, or null.</summary>
    public long? Broken { get; private set; }

    /// <summary>The newest record of the last history or, if the chain is broken, the last one that was added.</summary>
    public AuditRecord? Last => Broken is null ? _current?.Newest : _lastRead;

    /// <summary>Adds the next record. The line is its position in a file.</summary>
    public void Add(AuditRecord record, long line = 0)
    {
        _count++;
        _lastRead = record;
        if (_expected is null && string.Equals(record.Hash, expectedHead, StringComparison.OrdinalIgnoreCase))
        {
            _expected = record;
            _expectedLine = line;
        }

        if (_current is null)
        {
            _first = record.Number;
            _current = Begin(record, line);
        }
        else if (Broken is null && record.Number == _undecided?.Newest.Number + 1)
        {
            ContinueUndecided(_current, _undecided!, record, line);
        }
        else if (Broken is null)
        {
            EndUndecided(isInConflict: false);
            Place(_current, record, line);
        }
    }

    /// <summary>Call it after the last record.</summary>
    public ChainReport Report(string? problem = null)
    {
        EndUndecided(isInConflict: false);
        return new ChainReport
        {
            Intact = Broken is null && problem is null,
            Records = _count,
            Repeated = _repeated,
            First = _first,
            Last = Last?.Number ?? 0,
            Head = Last?.Hash,
            NewHistories = _newHistories,
            Broken = Broken,
            Problem = Broken is { } number
                ? $"Record {Words.Number(number)} breaks the hash chain. It or the previous record was modified, or a record is missing."
                : problem,
        };
    }

    /// <summary>Locates the expected hash, or returns null if no record has it. Call it after a report of an intact chain.</summary>
    public EarlierHead? FindExpectedHead()
    {
        if (_expected is null || Last is not { } last)
        {
            return null;
        }

        // Record numbers ignore repetitions, but go back at the beginning of each later history.
        var reused = _newHistories.Where(history => history.Line > _expectedLine).Sum(history => history.PreviousLast - history.First + 1);
        return new EarlierHead(_expected.Number, last.Number - _expected.Number + reused);
    }

    private AuditSequence Begin(AuditRecord record, long line)
    {
        Broken ??= AuditChain.FirstBroken([record]);
        return new AuditSequence(record, line);
    }

    private void Place(AuditSequence current, AuditRecord record, long line)
    {
        var known = current.FindHash(record.Number);
        if (known is null && record.Number < current.Newest.Number)
        {
            _undecided = Begin(record, line);
        }
        else if (record != current.First && !current.Verifies(record))
        {
            Broken ??= record.Number;
        }
        else if (known is null)
        {
            current.Append(record, line);
        }
        else if (known == record.Hash)
        {
            _repeated++;
        }
        else
        {
            _undecided = Begin(record, line);
            EndUndecided(isInConflict: true);
        }
    }

    private void ContinueUndecided(AuditSequence current, AuditSequence undecided, AuditRecord record, long line)
    {
        if (!undecided.Verifies(record))
        {
            Broken = record.Number;
            return;
        }

        undecided.Append(record, line);
        var known = current.FindHash(record.Number);
        if (known == record.Hash)
        {
            _repeated++;
            _undecided = null;
        }
        else if (known is not null)
        {
            EndUndecided(isInConflict: true);
        }
    }

    /// <summary>Accepts the undecided records as a new history if they include its beginning.</summary>
    /// <param name="isInConflict">Whether one of them differs from the known record with its number.</param>
    private void EndUndecided(bool isInConflict)
    {
        if (_undecided is not { } next || _current is not { } previous || Broken is not null)
        {
            return;
        }

        _undecided = null;

        // Older records without a conflict come from archives that were joined in the wrong order.
        if (next.Beginning is not { } beginning || (!isInConflict && next.Newest.At <= previous.First.At))
        {
            Broken = next.First.Number;
            return;
        }

        _newHistories.Add(new NewHistory(beginning.Line, beginning.Number, previous.Newest.Number, previous.Newest.Hash));
        _current = next;
    }
}
