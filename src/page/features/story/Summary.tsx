import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { isGoodNews, type Story } from '#runs/stories/story.ts';
import { keepNumbersAttached } from '../screens/screenParts.ts';
import { Explanations } from './Explanations.tsx';
import styles from './Story.module.css';
import { StoryChart } from './StoryChart.tsx';
import { StoryText } from './StoryText.tsx';
import type { ToldText } from './telling.ts';

type Texts = { readonly why?: ToldText | undefined; readonly help?: ToldText | undefined };

const getDrafted = (told: ToldText | undefined) => (told?.isAuthors ? undefined : told?.text);

/** Our account of the run. Below an author's headline, it's set apart as what we measured. */
export function Summary({ story, why, help, isAside }: Texts & { readonly story: Story; readonly isAside: boolean }) {
  const { headline, emphasis, detail, system, chart } = story;
  const start = headline.lastIndexOf(emphasis);
  const Headline = isAside ? 'p' : 'h2';
  const content = (
    <>
      <p className={styles.small}>{keepNumbersAttached(isAside ? system : `A simulation. ${system}`)}</p>
      <Headline className={isAside ? styles.finding : styles.headline}>
        <StoryText text={start < 0 ? headline : headline.slice(0, start)} />
        {start >= 0 && (
          <>
            <em className={isGoodNews(story) ? styles.good : styles.bad}>
              <StoryText text={emphasis} />
            </em>
            <StoryText text={headline.slice(start + emphasis.length)} />
          </>
        )}
      </Headline>
      {detail && (
        <p>
          <StoryText text={detail} earlier={headline} />
        </p>
      )}
      {chart && <StoryChart chart={chart} />}
      <Explanations why={getDrafted(why)} help={getDrafted(help)} earlier={`${headline} ${detail ?? ''}`} />
    </>
  );
  if (!isAside) return content;
  return (
    <section className={styles.measured} aria-label="Measured in a simulation">
      <span className={styles.tag}>Measured in a simulation</span>
      {content}
    </section>
  );
}

/** Those of the two texts that an author wrote. They need no draft. */
export function AuthorsTexts({ why, help, lang }: Texts & { readonly lang: string | undefined }) {
  return Object.entries({ Why: why, 'What helps': help }).map(
    ([label, told]) =>
      told?.isAuthors && (
        <section key={label} className={styles.explanation} aria-label={label}>
          <span className={styles.tag}>{`${label}, in the author’s words`}</span>
          <p dir="auto" lang={lang}>
            {told.text}
          </p>
        </section>
      ),
  );
}

/** `chosen` is undefined if the reader didn't bet. */
export function Verdict({ scenario, chosen }: { readonly scenario: Scenario; readonly chosen: number | undefined }) {
  const { question, answers = [], lang } = scenario;
  const right = answers.find((answer) => answer.right)!;
  const isRight = chosen !== undefined && answers[chosen]?.right;
  const lead = chosen === undefined ? 'The answer:' : isRight ? 'You were right:' : 'Not this time. The answer:';
  return (
    <div className={styles.verdict}>
      <p dir="auto" lang={lang} className={styles.small}>
        {question}
      </p>
      <p>
        <b className={isRight ? styles.good : undefined}>{lead}</b> <bdi lang={lang}>{right.text}</bdi>
      </p>
      {right.because && (
        <p dir="auto" lang={lang}>
          {right.because}
        </p>
      )}
    </div>
  );
}
