import { getLoadedWorld } from '../../../state/catalogues.ts';
import { playToVerdict } from '../../session/playToVerdict.ts';
import type { OptionRun } from '../choiceRuns.ts';
import { InlineMarkup } from './LessonMarkup.tsx';

/** Markup whose placeholders are about the option's run, at its verdict. Its world must be loaded. */
export function OptionText({ option, text }: { readonly option: OptionRun; readonly text: string }) {
  const world = getLoadedWorld(option.scenario.world)!;
  const { scenario, metrics, secondMetrics } = playToVerdict(world, option.scenario, option.rule);
  return (
    <InlineMarkup run={scenario} metrics={metrics} secondMetrics={secondMetrics}>
      {text}
    </InlineMarkup>
  );
}
