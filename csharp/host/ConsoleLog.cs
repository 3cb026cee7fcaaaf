using System.Text;

namespace Lockstep.Hosting;

/// <summary>Turns each line of console output into a <c>log</c> call of the running process.</summary>
internal sealed class ConsoleLog : TextWriter
{
    private readonly StringBuilder _text = new();
    private int _line;

    public override Encoding Encoding => Encoding.UTF8;

    public override void Write(char value)
    {
        if (value is '\r' or '\n')
        {
            Flush();
        }
        else if (SimulatedProcess.Running is { } process)
        {
            _line = _text.Length == 0 ? process.GetCurrentLine() : _line;
            _text.Append(value);
        }
    }

    public override void Flush()
    {
        var text = _text.ToString();
        _text.Clear();
        if (text.Length > 0 && !IsStackFrame(text))
        {
            SimulatedProcess.Running?.Send(new Call("log", [Protocol.Truncate(text)], _line));
        }
    }

    /// <summary>A printed exception's frames differ between runs, and would put local paths into a shared link.</summary>
    private static bool IsStackFrame(string text) =>
        text.StartsWith("   at ", StringComparison.Ordinal) || text.Contains("--- End of ", StringComparison.Ordinal);
}
