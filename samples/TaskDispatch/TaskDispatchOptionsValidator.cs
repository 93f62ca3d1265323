using Microsoft.Extensions.Options;

namespace TaskDispatch;

/// <summary>Source-generated validation of the settings' attributes.</summary>
[OptionsValidator]
internal sealed partial class TaskDispatchOptionsValidator : IValidateOptions<TaskDispatchOptions>;
