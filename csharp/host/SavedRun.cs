using System.Diagnostics.CodeAnalysis;
using System.Text.Json;

namespace Lockstep.Hosting;

/// <summary><c>Output</c> is null if a mistake ended the run during this step.</summary>
internal sealed record SavedStep(Input Input, Output? Output);

/// <summary>A fault or its repair. <c>BeforeStep</c> is the index of the step that follows it.</summary>
internal sealed record SavedFault(int BeforeStep, double Seconds, string Text);

/// <summary>The failure that <c>lockstep build</c> reported last for one program. <c>replayRecorder.ts</c> writes it.</summary>
internal sealed record SavedRun(string ClassName, string Summary, SavedStep[] Steps, SavedFault[]? Faults)
{
    private const string OwnFolder = ".lockstep";
    private const int NothingToReplayStatus = 2;

    /// <summary>Without a program's id, this is the file of the program that was graded last. Exits if there is none.</summary>
    public static string GetPath(string? programId)
    {
        var files = ListFiles().OrderByDescending(File.GetLastWriteTimeUtc).ToList();
        if (files.Count == 0)
        {
            GiveUp("There's no failure to replay yet. Grade your program with `lockstep build` first.");
        }

        var ids = files.ConvertAll(file => Path.GetFileNameWithoutExtension(file));
        var index = ids.FindIndex(id => programId is null || id.Equals(programId, StringComparison.OrdinalIgnoreCase));
        var choices = string.Join(" or ", ids.Select(id => $"`dotnet run -- {id}`"));
        if (index < 0)
        {
            GiveUp($"There's no saved run for \"{programId}\". Try {choices}.");
        }

        if (programId is null && files.Count > 1)
        {
            Console.WriteLine($"This is the program that you graded last. To choose one, use {choices}.");
        }

        return files[index];
    }

    /// <summary>Exits if the file is damaged, or if the program has passed.</summary>
    public static SavedRun Load(string path)
    {
        var run = TryRead(path);
        if (run is not { ClassName: not null, Summary: not null, Steps: not null }
            || !run.Steps.All(IsComplete)
            || run.Faults?.Any(fault => fault is null) == true)
        {
            GiveUp($"{path} is damaged or can't be read. Grade your program with `lockstep build` to save a new run.");
        }

        if (run.Steps.Length == 0)
        {
            GiveUp(run.Summary);
        }

        return run;
    }

    private static SavedRun? TryRead(string path)
    {
        try
        {
            return JsonSerializer.Deserialize<SavedRun>(File.ReadAllText(path), Protocol.Options);
        }
        catch (Exception error) when (error is JsonException or IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static bool IsComplete(SavedStep? step) =>
        step is { Input: { Kind.Length: > 0, Process.Length: > 0 } }
        && (step.Output is null || step.Output.Calls?.All(call => call is { Name: not null, Args: not null }) == true);

    /// <summary>Searches upwards from the assembly, because each editor chooses a different working directory.</summary>
    private static string[] ListFiles()
    {
        for (var folder = new DirectoryInfo(AppContext.BaseDirectory); folder is not null; folder = folder.Parent)
        {
            if (Directory.Exists(Path.Combine(folder.FullName, OwnFolder)))
            {
                var replays = Path.Combine(folder.FullName, OwnFolder, "obj", "replays");
                return Directory.Exists(replays) ? Directory.GetFiles(replays, "*.json") : [];
            }
        }

        return [];
    }

    [DoesNotReturn]
    private static void GiveUp(string reason)
    {
        Console.Error.WriteLine(reason);
        Environment.Exit(NothingToReplayStatus);
    }
}
