import type { ReadStep } from '#engine/curriculum/step.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import { LadderTable } from '../../exercises/LadderTable.tsx';
import { PolicyTable } from '../../exercises/PolicyTable.tsx';
import { PhotoUploadFigure } from '../../lessons/parts/PhotoUploadFigure.tsx';
import { TermComparison } from '../../lessons/parts/TermComparison.tsx';

type StepFigureProps = { readonly part: NonNullable<ReadStep['part']>; readonly content: WorkshopContent };

/** The figure or table below a step's text. */
export function StepFigure({ part, content: { names } }: StepFigureProps) {
  switch (part) {
    case 'photo':
      return <PhotoUploadFigure />;
    case 'names':
      return names && <TermComparison {...names} />;
    case 'takeaways':
      return null;
    case 'ladder':
    case 'policies':
      return <div data-wide="">{part === 'ladder' ? <LadderTable /> : <PolicyTable />}</div>;
  }
}
