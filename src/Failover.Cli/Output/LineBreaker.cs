using Spectre.Console;

namespace Failover.Cli.Output;

/// <summary>
/// Wraps lines at spaces. An overlong address, hash or command line is left for the terminal to wrap, so that it can be copied in one
/// piece.
/// </summary>
internal static class LineBreaker
{
    /// <summary>
    /// Wraps sanitized text to <c>width</c> cells. Continuation lines are indented by <c>hang</c>, or by default two more than the first
    /// line.
    /// </summary>
    public static IReadOnlyList<IReadOnlyList<Piece>> Break(IReadOnlyList<Piece> pieces, int width, int? hang = null)
    {
        if (pieces.Sum(piece => WidthOf(piece.Text)) <= width)
        {
            return [pieces];
        }

        var words = Split(pieces);
        var indent = new string(' ', Math.Min(hang ?? words[0].Spaces + 2, width / 2));
        List<IReadOnlyList<Piece>> lines = [];
        List<Piece> line = [];
        var used = 0;
        foreach (var word in words)
        {
            var isFirst = line.Count == 0;
            if (!isFirst && used + word.Spaces + word.Width > width)
            {
                lines.Add(line);
                line = [indent];
                used = indent.Length;
            }
            else
            {
                line.Add(new string(' ', word.Spaces));
                used += word.Spaces;
            }

            line.AddRange(word.Parts);
            used += word.Width;
        }

        return [.. lines, line];
    }

    /// <summary>Returns the display width in terminal cells.</summary>
    public static int WidthOf(string text) => text.GetCellWidth();

    /// <summary>Returns the width of the longest word.</summary>
    public static int WidestWord(Piece piece) => Split([piece]).Select(word => word.Width).DefaultIfEmpty().Max();

    private static List<Word> Split(IReadOnlyList<Piece> pieces)
    {
        List<Word> words = [];
        var spaces = 0;
        var isInWord = false;
        foreach (var piece in pieces)
        {
            var parts = piece.IsUnbreakable ? [piece.Text] : Runs(piece.Text);
            foreach (var part in parts)
            {
                if (!piece.IsUnbreakable && part[0] == ' ')
                {
                    spaces += part.Length;
                    isInWord = false;
                    continue;
                }

                if (!isInWord)
                {
                    words.Add(new Word(spaces));
                    spaces = 0;
                    isInWord = true;
                }

                words[^1].Add(piece with { Text = part });
            }
        }

        return words.Count > 0 ? words : [new Word(spaces)];
    }

    /// <summary>Splits text into alternating runs of spaces and other characters.</summary>
    private static IEnumerable<string> Runs(string text)
    {
        for (var start = 0; start < text.Length;)
        {
            var end = start;
            while (end < text.Length && (text[end] == ' ') == (text[start] == ' '))
            {
                end++;
            }

            yield return text[start..end];
            start = end;
        }
    }

    /// <summary>A word, whose parts may have different styles, and the number of spaces before it.</summary>
    private sealed class Word(int spaces)
    {
        public int Spaces { get; } = spaces;

        public List<Piece> Parts { get; } = [];

        public int Width { get; private set; }

        public void Add(Piece part)
        {
            Parts.Add(part);
            Width += WidthOf(part.Text);
        }
    }
}
