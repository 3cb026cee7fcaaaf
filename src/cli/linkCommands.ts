import { withoutWithheldText } from '#engine/simulation/scenarios/authorsText.ts';
import { getBasePreset } from '#engine/simulation/scenarios/catalogue.ts';
import { linkClass, writeLink } from '#engine/simulation/scenarios/link.ts';
import { exportScenario } from '#engine/simulation/scenarios/scenario.ts';
import type { Checked } from '#engine/simulation/scenarios/types.ts';
import { accept, describeValue, refuse } from '#engine/simulation/scenarios/validation.ts';
import { readFileView } from '#page/state/fileView.ts';
import { hasStory, opensAsPlayground, writeStoryLink } from '#page/state/storyLink.ts';
import { type CliCommand, type CommandContext, type LoadedScenario, loadScenarioToShare } from './context.ts';
import { write } from './output.ts';

const NO_STORY_MESSAGE =
  'Only a playground’s run, or a run with remarks, has a story: expected a link or a file from a playground’s “Share”, or a setup such as sandbox-overload';

/** Prints the link to a scenario or its story: the fragment from `#/`, or a full URL with `--base`. */
export const linkCommand: CliCommand = async (context) => {
  const base = parseBaseUrl(context.args.values.get('--base'));
  if (!base.ok) return base;
  const loaded = await loadScenarioToShare(context);
  if (!loaded.ok) return loaded;
  const scenario = withoutWithheldText(loaded.value.scenario, getBasePreset(context.catalogue, loaded.value.scenario));
  const fragment = (context.args.flags.has('--story') ? linkToStory : linkToRun)(
    { ...loaded.value, scenario },
    context,
  );
  if (!fragment.ok) return fragment;
  const url = base.value + fragment.value;
  await write(context.stdout, `${url}\n`);
  if (linkClass(url.length) === 'file') {
    context.stderr.write(`This link is ${url.length} characters long; many programs cut it off. A file is safer.\n`);
  }
  return accept(0);
};

function linkToRun({ scenario, link }: LoadedScenario, { catalogue }: CommandContext): Checked<string> {
  const { viewMs, ...view } = link.view;
  const isViewInRange = viewMs !== undefined && viewMs <= scenario.untilMs;
  return accept(writeLink(scenario, isViewInRange ? { ...view, viewMs } : view, catalogue));
}

/** The story ends at `--until-ms`, or else at the moment that the link or the file names. */
function linkToStory({ scenario, world, link }: LoadedScenario, { args, catalogue }: CommandContext): Checked<string> {
  const fileView = readFileView(link.fileContent ?? null, { world, untilMs: scenario.untilMs });
  if (!fileView.ok) return fileView;
  const view = fileView.value ?? link.view;
  const run = { scenario, isPlayground: opensAsPlayground(scenario, view) };
  if (!hasStory(run)) return refuse('--story', NO_STORY_MESSAGE);
  const viewMs = args.values.has('--until-ms') ? scenario.untilMs : view.viewMs;
  return accept(writeStoryLink(run, { ...view, viewMs }, (told, keys) => writeLink(told, keys, catalogue))!);
}

/** Validates `--base`, the part of a link before the `#`. */
export function parseBaseUrl(text: string | undefined): Checked<string> {
  if (text === undefined) return accept('');
  if (!/^https?:\/\/[^\s#]+$/.test(text)) {
    return refuse(
      '--base',
      `--base is ${describeValue(text)}: expected an address such as https://example.org/lockstep/`,
    );
  }
  return accept(text);
}

/** Prints the scenario that a link opens, as JSON. */
export const openCommand: CliCommand = async (context) => {
  const loaded = await loadScenarioToShare(context, 'LINK');
  if (!loaded.ok) return loaded;
  const { scenario, world } = loaded.value;
  await write(context.stdout, exportScenario(scenario, world, getBasePreset(context.catalogue, scenario)));
  return accept(0);
};
