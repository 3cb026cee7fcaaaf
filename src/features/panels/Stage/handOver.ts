import { afterPaint } from '../../../ui/afterPaint.ts';

type Sides = {
  /** It has `data-painted` while its elements hide their figures. */
  readonly stage: HTMLElement;
  /** The elements shall show the figures as they are now. */
  readonly renewElements: () => void;
  readonly clearCanvas: () => void;
};

/**
 * Who shows the figures: the canvas while the run plays, else the elements. Each side keeps them until the other one shows them, so that
 * no frame is empty. After a pause the canvas keeps them for one more frame, in which the press is answered.
 */
export function createHandOver({ stage, renewElements, clearCanvas }: Sides) {
  let holder: 'elements' | 'canvas' | 'both' = 'elements';
  let turn: number | undefined;
  let stopWaiting: (() => void) | undefined;

  function wait(then: () => void): void {
    let isOver = false;
    const stop = afterPaint(() => {
      isOver = true;
      stopWaiting = undefined;
      then();
    });
    if (!isOver) stopWaiting = stop;
  }

  function showElements(next: typeof holder): void {
    stopWaiting?.();
    stopWaiting = undefined;
    holder = next;
    turn = undefined;
    stage.toggleAttribute('data-painted', false);
    renewElements();
  }

  /** At once, and without a frame in which both have them. */
  function takeBack(): void {
    if (holder === 'elements') return;
    showElements('elements');
    clearCanvas();
  }

  return {
    /** For another run, or a stage of another size. What the canvas still shows is hidden until it has been cleared. */
    abandon(): void {
      if (holder === 'elements') return;
      stage.toggleAttribute('data-outdated', true);
      takeBack();
    },
    isOnCanvas: () => holder === 'canvas',
    /** Says whether the canvas shall have them. */
    want(isWanted: boolean): void {
      if (isWanted) {
        if (holder === 'both') takeBack();
        stopWaiting?.();
        stopWaiting = undefined;
        holder = 'canvas';
      } else if (holder === 'canvas' && stopWaiting === undefined)
        wait(() => {
          showElements('both');
          wait(takeBack);
        });
    },
    onCleared(): void {
      stage.toggleAttribute('data-outdated', false);
    },
    /** The canvas was told the figures in this turn. */
    told(next: number): void {
      turn = next;
    },
    /** And now it shows them. */
    onPainted(painted: number): void {
      if (painted === turn) stage.toggleAttribute('data-painted', true);
    },
  };
}
