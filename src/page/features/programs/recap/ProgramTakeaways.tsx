import { useEffect, useMemo, useState } from 'react';
import { formatList } from '#common/utils/text.ts';
import type { ProgramId } from '#engine/simulation/programs/programId.ts';
import type { Program } from '#worlds/common/programs/program.ts';
import { readFileReport } from '../../../state/fileReports.ts';
import { releaseCode, useIsCodeHeld } from '../../../state/heldCode.ts';
import { to } from '../../../state/route.ts';
import { useStored } from '../../../state/storage.ts';
import { isTextUnsaved, readSavedText } from '../../../state/texts/savedText.ts';
import { getProgramTextKey } from '../../../state/texts/textKeys.ts';
import { Button, Lazy, LinkButton, lazyModule } from '../../../ui/index.ts';
import { Editor } from '../../exercises/lazyEditor.ts';
import { usePlan } from '../../lessons/planContext.ts';
import type { Block } from '../../lessons/takeaways/document.ts';
import TakeawaysPage, { type TakeawaysPageProps } from '../../lessons/takeaways/TakeawaysPage.tsx';
import { useConnectedFileKey } from '../connectedStore.ts';
import { programModules } from '../programModules.ts';
import { type DraftGrade, gradeDraft, UNGRADED } from './gradeDraft.ts';
import styles from './Report.module.css';
import { ReportView } from './ReportView.tsx';
import { createFileReport, createReport, getExtraLevels, inPlannedOrder, isGrading } from './report.ts';
import { createReportSection, createSolutionSection } from './reportSections.ts';

const csharpPrograms = lazyModule(() => import('../../presenter/csharpPrograms.ts'));

type PageProps = TakeawaysPageProps & { readonly program: Program };

/** The last page of a workshop that builds a program. */
export default function ProgramTakeaways({ id, ...page }: TakeawaysPageProps & { readonly id: ProgramId }) {
  const Page = page.isPrivate ? LearnerPage : ProjectorPage;
  return (
    <Lazy name="your program" module={programModules.get(id)!}>
      {(program) => <Page {...page} program={program} />}
    </Lazy>
  );
}

/** It reads no draft, and runs no code. */
function ProjectorPage({ program, ...page }: PageProps) {
  const extra = getExtraLevels(program, page.content).map(({ title }) => `“${title}”`);
  const view = (
    <p>
      Open this step on your own device to see your {program.id} and what it still gets wrong.
      {extra.length > 0 && ` At home, try the ${extra.length === 1 ? 'level' : 'levels'} ${formatList(extra)}.`}
    </p>
  );
  return <TakeawaysPage {...page} programView={view} />;
}

/** Another tab can change the draft, so a grade counts only for the request that it answers. */
function useDraftGrade(program: Program, code: string | undefined) {
  const [attempt, setAttempt] = useState(0);
  const request = useMemo(() => ({ program, code, attempt }), [program, code, attempt]);
  const [answer, setAnswer] = useState<{ readonly request: typeof request; readonly grade: DraftGrade }>();
  useEffect(() => {
    if (request.code === undefined) return;
    return gradeDraft(request.program, request.code, (grade) => setAnswer({ request, grade }));
  }, [request]);
  return { grade: answer?.request === request ? answer.grade : UNGRADED, retry: () => setAttempt(attempt + 1) };
}

function LearnerPage({ program: original, ...page }: PageProps) {
  const program = useMemo(() => inPlannedOrder(original, page.content), [original, page.content]);
  const { id } = program;
  const isCSharpPlan = usePlan().language === 'csharp';
  const draft = useStored(() => readSavedText(getProgramTextKey(id)).code);
  const file = useStored(() => readFileReport(id));
  // While a file is connected, it is the user's program, and the links to the levels open it.
  const isConnected = useConnectedFileKey(id) !== undefined && file !== undefined;
  const code = draft?.trim() && !isConnected ? draft : undefined;
  const isHeld = useIsCodeHeld(code);
  const { grade, retry } = useDraftGrade(program, isHeld ? undefined : code);
  const extraLevels = getExtraLevels(program, page.content);
  const report = createReport(program, extraLevels, code, { ...grade, isHeld });
  const fileReport = file && createFileReport(program, extraLevels, file, isConnected);
  const showsDraft = code !== undefined || file === undefined;
  const reports = [fileReport, showsDraft ? report : undefined].filter((shown) => shown !== undefined);
  const errorLine = grade.mistake?.line;
  const draftView = (
    <ReportView report={report}>
      {code && (
        <>
          <Editor
            label={`${id}.ts`}
            language="typescript"
            value={code.trimEnd()}
            errorLine={errorLine}
            revealedLine={errorLine}
          />
          <div className={styles.buttons}>
            {isHeld && (
              <Button size="small" onClick={() => releaseCode(code)}>
                Run this code
              </Button>
            )}
            <LinkButton size="small" href={to.build(id)}>
              Keep building
            </LinkButton>
            {grade.mistake && errorLine === undefined && (
              <Button size="small" onClick={retry}>
                Grade again
              </Button>
            )}
          </div>
          {isTextUnsaved(getProgramTextKey(id)) && (
            <p role="alert">Your browser can’t save this code. Save your take-home before you close this tab.</p>
          )}
        </>
      )}
    </ReportView>
  );
  const view = (
    <>
      {fileReport && (
        <ReportView report={fileReport}>
          <Editor label={file.name} language={file.language} value={file.code?.trimEnd() ?? ''} />
        </ReportView>
      )}
      {showsDraft && draftView}
    </>
  );
  const isCSharp = file?.language === 'csharp';
  const renderPage = (solution: readonly Block[]) => (
    <TakeawaysPage
      {...page}
      programView={view}
      programSections={{
        program: reports.flatMap(createReportSection),
        solution,
        isGrading: code !== undefined && isGrading({ ...grade, isHeld }),
        isCSharp,
      }}
    />
  );
  if (!isCSharpPlan && !isCSharp) return renderPage(createSolutionSection(program, 'typescript'));
  return (
    <Lazy name="the solution in C#" module={csharpPrograms}>
      {({ toCSharpProgram }) =>
        renderPage([
          ...(isCSharpPlan ? [] : createSolutionSection(program, 'typescript')),
          ...createSolutionSection(toCSharpProgram(original), 'csharp'),
        ])
      }
    </Lazy>
  );
}
