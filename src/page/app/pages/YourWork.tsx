import { openFileOrShowError } from '../../features/share/lazyOpenFile.ts';
import { WorkButtons } from '../../features/work/WorkButtons.tsx';
import page from './page.module.css';

/** Moves the user's work between browsers and addresses. */
export function YourWork() {
  return (
    <section aria-labelledby="your-work">
      <h2 id="your-work" className={page.heading}>
        Your work
      </h2>
      <p className={page.paragraph}>
        Take your programs, progress, answers, dares, stories and lessons to another browser or address, in one file.
        Opening the file adds to what’s already there, and doesn’t replace or run anything.
      </p>
      <WorkButtons onOpen={openFileOrShowError} />
    </section>
  );
}
