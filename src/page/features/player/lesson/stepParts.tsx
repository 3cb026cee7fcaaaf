import type { PlacedStep } from '#engine/curriculum/lessonPath.ts';
import type { Phase, Step } from '#engine/curriculum/step.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { useFollowing } from '../../../state/liveSession.ts';
import { cx } from '../../../ui/index.ts';
import { Byline } from '../../authoring/Byline.tsx';
import { LessonMarkup, UntrustedMarkup } from '../../lessons/parts/LessonMarkup.tsx';
import { useSpelledMarkup } from '../../lessons/stepSpelling.ts';
import { PanelLink } from '../guide/PanelLink.tsx';
import styles from '../guide/text.module.css';
import type { StepMoves } from './useStepMoves.tsx';

export type StepProps<Kind extends Step> = {
  readonly step: Kind;
  readonly placed: PlacedStep;
  /** The step's run. Undefined until its world has loaded. */
  readonly scenario: Scenario | undefined;
  readonly moves: StepMoves;
  readonly onPhase: (phase: Phase) => void;
};

export function StepText({
  step,
  scenario,
  text,
}: Pick<StepProps<Step>, 'step' | 'scenario'> & { readonly text: string }) {
  const markup = useSpelledMarkup(step, text);
  if (!step.isUntrusted) return <LessonMarkup run={scenario}>{markup}</LessonMarkup>;
  return (
    <div className={cx(styles.prose, styles.authored)}>
      <UntrustedMarkup run={scenario} lang={step.lang}>
        {text}
      </UntrustedMarkup>
      <Byline by={step.by} />
    </div>
  );
}

type DetourLinksProps = Pick<StepProps<Step>, 'placed' | 'moves'> & { readonly isInVerdict?: true };

/** The links to a step's optional steps. A participant who follows stays with the projector. */
export function DetourLinks({ placed, moves, isInVerdict }: DetourLinksProps) {
  const { isFollowing } = useFollowing();
  if (isFollowing) return null;
  return placed.links
    .filter((link) => link.isInVerdict === isInVerdict && !link.isButton)
    .map(({ label, step }) => (
      <PanelLink key={step} onPress={() => moves.goTo(step)} isAlwaysShown={isInVerdict}>
        {label}
      </PanelLink>
    ));
}
