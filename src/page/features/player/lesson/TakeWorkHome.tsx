import { type ComponentProps, useState } from 'react';
import type { Lesson } from '#engine/curriculum/lesson.ts';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { resolvePlan } from '#engine/curriculum/resolvePlan.ts';
import { isRecap, SAVE_TAKE_HOME } from '#engine/curriculum/takeHome.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import type { ProgramId } from '#engine/simulation/programs/programId.ts';
import { Button, Dialog, DownloadIcon, lazyComponent } from '../../../ui/index.ts';
import { findBuiltProgram } from '../../lessons/builtProgram.ts';
import { getLessonSteps } from '../../lessons/lessonSteps.ts';
import { type StepTask, StepTaskContext } from '../../lessons/stepTask.ts';
import styles from './TakeWorkHome.module.css';

const TakeawaysPage = lazyComponent('the fixes', () => import('../../lessons/takeaways/TakeawaysPage.tsx'));
const ProgramTakeaways = lazyComponent('your program', () => import('../../programs/recap/ProgramTakeaways.tsx'));

type TakeawaysProps = ComponentProps<typeof TakeawaysPage> & { readonly programId: ProgramId | undefined };

export function Takeaways({ programId, ...page }: TakeawaysProps) {
  return programId ? <ProgramTakeaways {...page} id={programId} /> : <TakeawaysPage {...page} />;
}

type TakeHomeProps = { readonly lesson: Lesson; readonly content: WorkshopContent };

/** For a last step that isn't the recap. */
export function TakeHomeButton({ isInBar, ...props }: TakeHomeProps & { readonly isInBar?: boolean }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button className={isInBar ? styles.download : undefined} icon={<DownloadIcon />} onClick={() => setOpen(true)}>
        {SAVE_TAKE_HOME}
      </Button>
      {isOpen && <TakeHomeDialog {...props} onClose={() => setOpen(false)} />}
    </>
  );
}

/** A workshop's plan gets the checks and fixes of its recap, even if it has left that step out. */
function withRecap({ lesson, content }: TakeHomeProps): WorkshopContent {
  if (lesson.own) return content;
  const steps = [...getLessonPath(content).main.map(({ step }) => step.id), 'recap'];
  return resolvePlan(getLessonSteps(lesson).get()!, { steps }).content;
}

function TakeHomeDialog({ onClose, ...props }: TakeHomeProps & { readonly onClose: () => void }) {
  const [task, setTask] = useState<StepTask>();
  const content = withRecap(props);
  const path = getLessonPath(content);
  const action = task?.isDone ? { label: 'Done', onPress: onClose } : task;
  return (
    <Dialog
      title="Before you leave"
      onClose={onClose}
      actions={
        action && (
          <Button kind="primary" onClick={action.onPress}>
            {action.label}
          </Button>
        )
      }
    >
      <StepTaskContext value={setTask}>
        <Takeaways
          programId={findBuiltProgram(path)}
          step={path.main.map(({ step }) => step).find(isRecap)}
          content={content}
          title={props.lesson.title}
          isPrivate
          isCardOnly
        />
      </StepTaskContext>
    </Dialog>
  );
}

/** The projector has no work of its own, so it tells the room to save theirs. */
export function TakeHomeReminder() {
  return (
    <p className={styles.reminder}>
      Before you leave, press <strong>{SAVE_TAKE_HOME}</strong> on your own device.
    </p>
  );
}
