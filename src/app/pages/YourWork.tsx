import { WorkButtons } from '../../features/work/WorkButtons.tsx';
import { useDroppedFile } from '../useDroppedFile.tsx';
import page from './page.module.css';

/** Moves the user's work between browsers and addresses. Its page also takes a dropped file. */
export function YourWork() {
  const { dialog } = useDroppedFile();
  return (
    <section aria-labelledby="your-work">
      <h2 id="your-work" className={page.heading}>
        Your work
      </h2>
      <p className={page.paragraph}>
        Take your programs, progress, answers, dares and lessons to another browser or address, in one file. Opening the
        file adds to what’s already there, and doesn’t replace or run anything.
      </p>
      <WorkButtons />
      {dialog}
    </section>
  );
}
