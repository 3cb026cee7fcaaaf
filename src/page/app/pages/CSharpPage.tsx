import { Fragment } from 'react';
import { formatPackageCommand } from '#common/package/packageCommand.ts';
import { DOTNET_REQUIREMENT } from '#common/package/requirements.ts';
import { CSHARP_SERIES_URL, type CSharpInterface, csharpInterfaces } from '#engine/curriculum/reference/csharp.ts';
import { LinkButton, lazyComponent, PlayIcon } from '../../ui/index.ts';
import styles from './CSharpPage.module.css';
import { CSharpPrograms } from './CSharpPrograms.tsx';
import { csharpCode } from './csharpCode.prepared.ts';
import page from './page.module.css';
import { SeriesSteps } from './SeriesSteps.tsx';

const DotnetRecipes = lazyComponent('the recipes', () => import('./DotnetRecipes.tsx'));

/** Programs and rules in C#, the recipes for .NET, and what participants of the C# workshop series need. */
export default function CSharpPage() {
  return (
    <article className={page.page}>
      <header>
        <h1 className={page.title}>For C# developers</h1>
        <p className={page.lead}>Write a process in your own editor, then watch it run and kill it in the browser.</p>
      </header>
      <CSharpPrograms />
      <section aria-labelledby="recipes">
        <h2 id="recipes" className={page.heading}>
          Recipes
        </h2>
        <p className={page.paragraph}>
          Here’s every fix from the workshops as .NET code, each with a trap to watch out for.
        </p>
        <DotnetRecipes />
      </section>
      <section aria-labelledby="own-rule">
        <h2 id="own-rule" className={page.heading}>
          Write a rule in C#
        </h2>
        <p className={styles.prose}>
          A rule is a shorter exercise: you write one method, and the workers on the stage follow it. You need the same
          package and the {DOTNET_REQUIREMENT}.
        </p>
        <pre className={styles.code} translate="no">
          {formatExerciseCommand('after-failure')}
        </pre>
        <p className={styles.prose}>
          The command creates the file and tests it each time you save. It shows how many of 100 runs your rule passes,
          with a link to watch the first run that fails.
        </p>
      </section>
      <section aria-labelledby="own-tests">
        <h2 id="own-tests" className={page.heading}>
          See your own test run
        </h2>
        <p className={page.paragraph}>
          The rest of this page is for people taking the{' '}
          <a href={CSHARP_SERIES_URL} rel="noreferrer">
            C# workshop series
          </a>{' '}
          on work distribution. Watch your own tests here to see which jobs your distributor loses.
        </p>
        <SeriesSteps />
      </section>
      <section aria-labelledby="interfaces">
        <h2 id="interfaces" className={page.heading}>
          Your interfaces, and ours
        </h2>
        <p className={styles.prose}>
          Our exercises use the same names as the series. <mark className={styles.addedMember}>Marked members</mark> are
          Lockstep’s additions, which give a rule the data it needs.
        </p>
      </section>
      {csharpInterfaces.map((item) => (
        <InterfaceComparison key={item.name} {...item} />
      ))}
    </article>
  );
}

function InterfaceComparison({ name, series, is, here, file, preset, exercises }: CSharpInterface) {
  const { csharp = '', typescript = '' } = csharpCode[name] ?? {};
  return (
    <section aria-labelledby={name}>
      <div className={styles.head}>
        <h3 id={name} className={styles.name}>
          <code translate="no">{name}</code>
        </h3>
        <LinkButton
          size="small"
          icon={<PlayIcon />}
          href={`#/play?s=${preset}`}
          aria-label={`See it on the stage: ${name}`}
        >
          See it on the stage
        </LinkButton>
      </div>
      <p className={styles.prose}>
        {is} {here}
      </p>
      <div className={styles.sideBySide}>
        <figure>
          <figcaption className={page.muted}>In the series</figcaption>
          <pre className={styles.code} translate="no">
            {series.length === 0
              ? 'The series doesn’t have this interface.'
              : [`public interface ${name}`, '{', ...series.map((member) => `    ${member}`), '}'].join('\n')}
          </pre>
        </figure>
        <figure>
          <figcaption className={page.muted}>In our exercises</figcaption>
          <pre className={styles.code} translate="no">
            {getCodeLines(csharp).map((line, index) => (
              <Fragment key={index}>
                {index > 0 && '\n'}
                <Line text={line} series={series} />
              </Fragment>
            ))}
          </pre>
        </figure>
      </div>
      <details className={styles.more}>
        <summary>Its exercises and the simulation’s code</summary>
        <pre className={styles.code} translate="no">
          {exercises.map(formatExerciseCommand).join('\n')}
        </pre>
        <p className={page.muted}>
          TypeScript, in <code translate="no">src/{file}</code>
        </p>
        <pre className={styles.code} translate="no">
          {typescript}
        </pre>
      </details>
    </section>
  );
}

/** Drops blank lines and comments, which each exercise already shows. */
const getCodeLines = (code: string): readonly string[] =>
  code.split('\n').filter((line) => !/^\s*(\/\/.*)?$/.test(line));

/** One line of a Lockstep interface, highlighted if it declares a member that the series doesn't have. */
function Line({ text, series }: { readonly text: string; readonly series: readonly string[] }) {
  const [, member] = /^ {4}.*?(\w+)(?:\(| \{ get)/.exec(text) ?? [];
  if (member === undefined || series.some((item) => new RegExp(`\\b${member}\\b`).test(item))) return text;
  return (
    <>
      {'    '}
      <mark className={styles.addedMember}>{text.trimStart()}</mark>
    </>
  );
}

const formatExerciseCommand = (exercise: string) => formatPackageCommand(`exercise ${exercise} ${exercise}.cs --watch`);
