import { useEffect, useRef, useState } from 'react';
import { formatList } from '#common/utils/text.ts';
import { SAVE_TAKE_HOME } from '#engine/curriculum/takeHome.ts';
import { DOTNET, TECH_STACK_NAMES, TECH_STACKS, type TechStack } from '#engine/recipes/techStack.ts';
import { findPublishedUrl } from '../../../state/publishedUrl.ts';
import { saveFile } from '../../../state/saveFile.ts';
import { CopyButton } from '../../../ui/CopyButton.tsx';
import { Button, Dialog, StatusLine } from '../../../ui/index.ts';
import { saveTechStack, useTechStack } from '../../recipes/techStackStore.ts';
import { usePlan } from '../planContext.ts';
import { useStepTask } from '../stepTask.ts';
import type { Takeaways, TakeawaysSource } from './collect.ts';
import type { Block } from './document.ts';
import { toMarkdown } from './markdown.ts';
import styles from './Takeaways.module.css';
import { createTakeHome, formatStacks } from './takeHome.ts';
import { createTakeHomeFile } from './takeHomeFile.ts';

/** What a workshop's program adds to the take-home. */
export type ProgramSections = {
  readonly program: readonly Block[];
  readonly solution: readonly Block[];
  readonly isGrading: boolean;
  /** The user has written it in C#. */
  readonly isCSharp: boolean;
};

type TakeHomeCardProps = {
  readonly source: TakeawaysSource;
  readonly takeaways: Takeaways;
  readonly programSections: ProgramSections | undefined;
};

/** Says what the take-home holds, and makes saving it the step's task. */
export function TakeHomeCard({ source, takeaways, programSections }: TakeHomeCardProps) {
  const card = useRef<HTMLElement>(null);
  const [isAsking, setAsking] = useState(false);
  const [savedName, setSavedName] = useState<string>();
  const isSaved = savedName !== undefined;
  // The panel's button saves from anywhere on the page, so bring the result into view.
  useEffect(() => {
    if (isSaved) card.current?.scrollIntoView?.({ block: 'nearest' });
  }, [isSaved]);
  const chosenStack = useTechStack();
  const writesCSharp = usePlan().language === 'csharp' || programSections?.isCSharp === true;
  // C# doesn't tell us the cloud, so it gets the code for both.
  const knownStacks = chosenStack ? [chosenStack] : writesCSharp ? DOTNET : undefined;
  const hasCode = takeaways.sections.some(({ code }) => code !== undefined);
  const siteUrl = findPublishedUrl();
  const createBlocks = (stacks: readonly TechStack[] = TECH_STACKS) =>
    createTakeHome(takeaways, { ...programSections, stacks, hasLinks: siteUrl !== undefined });

  function save(stacks: readonly TechStack[] | undefined): void {
    const { name, html } = createTakeHomeFile(source, createBlocks(stacks), siteUrl);
    saveFile(name, html, 'text/html');
    setAsking(false);
    setSavedName(name);
  }

  function chooseStack(stack: TechStack): void {
    saveTechStack(stack);
    save([stack]);
  }

  const onPress = () => (hasCode && knownStacks === undefined ? setAsking(true) : save(knownStacks));
  useStepTask({ label: SAVE_TAKE_HOME, isOptional: true, isDone: isSaved, onPress });

  const contents = [
    takeaways.lesson && 'the lesson',
    takeaways.checklist.length > 0 && 'the checks for Monday',
    takeaways.sections.length > 0 && 'the fixes',
    programSections && 'your program',
    programSections && 'our solution',
    'your answers',
  ].filter((part) => typeof part === 'string');
  return (
    <section ref={card} className={styles.tools} aria-label="Your take-home">
      <p>
        <strong>Your take-home</strong> is one page with {formatList(contents)}. You can read it offline, print it, or
        use it to continue in another browser.
        {hasCode && knownStacks && ` The fixes come with code for ${formatStacks(knownStacks)}.`}
      </p>
      {programSections?.isGrading && (
        <p className={styles.muted}>Grading is still running, so a copy made now will only have the results so far.</p>
      )}
      <StatusLine>{isSaved && `Look for ${savedName} in your downloads.`}</StatusLine>
      <div className={styles.buttons}>
        {isSaved && (
          <Button size="small" onClick={onPress}>
            Save again
          </Button>
        )}
        <CopyButton size="small" text={toMarkdown(createBlocks(knownStacks), siteUrl)}>
          Copy as Markdown
        </CopyButton>
      </div>
      {isAsking && (
        <Dialog title="Which stack do you work with?" size="small" onClose={() => setAsking(false)}>
          <div className={styles.section}>
            <p>Your take-home will have each fix’s code for that stack.</p>
            {TECH_STACKS.map((stack) => (
              <Button key={stack} onClick={() => chooseStack(stack)}>
                {TECH_STACK_NAMES[stack]}
              </Button>
            ))}
            <Button onClick={() => save(TECH_STACKS)}>Something else: include all three</Button>
          </div>
        </Dialog>
      )}
    </section>
  );
}
