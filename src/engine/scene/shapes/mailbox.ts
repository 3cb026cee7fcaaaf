import { getSoftColour, getStrokeColour, type Painter } from '../painter.ts';
import { type Box, getCentre } from '../parts/box.ts';
import type { Shape } from '../sceneDescription.ts';
import { drawEnvelope } from './envelope.ts';
import { drawLabel, type Label, ROW_GAP, stackLines, trimBox } from './rowParts.ts';
import { drawStoreFrame, type StoreHeading } from './storeFrame.ts';

/** `hue` is the sender's. */
export type EmailAppearance = Label & { readonly hue: number };

export type MailboxProps = StoreHeading & { readonly emails: readonly EmailAppearance[] };

/** In multiples of the font size. */
const EMAIL_HEIGHT = { min: 1.4, max: 4 };
/** The first emails keep their size and place when the next ones arrive. */
const RESERVED_EMAILS = 3;
const ENVELOPE_RATIO = 1.5;

/** The latest emails, as envelopes. */
export const mailbox: Shape<MailboxProps> = {
  sizes: [{ name: 'list', width: [90, 400], height: [22, 260] }],
  draw({ emails, ...heading }, { box }, painter) {
    const inside = drawStoreFrame(heading, box, painter);
    if (inside === undefined) return;
    const px = painter.fontSize();
    const count = Math.max(RESERVED_EMAILS, emails.length);
    const slots = stackLines(
      trimBox(inside, 3 * painter.unit, 2 * painter.unit),
      count,
      EMAIL_HEIGHT.min * px,
      EMAIL_HEIGHT.max * px,
    );
    for (const [i, email] of emails.slice(-slots.length).entries()) drawEmail(email, slots[i]!, painter);
  },
};

function drawEmail(email: EmailAppearance, slot: Box, painter: Painter): void {
  const { tone, hue } = email;
  const width = Math.min(0.76 * slot.height * ENVELOPE_RATIO, 0.3 * slot.width);
  const height = width / ENVELOPE_RATIO;
  const box = { x: slot.x, y: getCentre(slot).y - height / 2, width, height };
  if (tone) drawEnvelope(box, `var(--state-${tone})`, `var(--state-${tone}-soft)`, painter);
  else drawEnvelope(box, getStrokeColour(hue), getSoftColour(hue), painter);
  drawLabel(email, trimBox(slot, width + ROW_GAP * painter.unit), painter);
}
