import { Popover, Slider, type SliderProps } from '../../../ui/index.ts';

export type SliderPopoverProps = SliderProps & { readonly anchor: HTMLElement; readonly onClose: () => void };

/** An action's slider in a popover, for rows with space for only its value. */
export function SliderPopover({ anchor, onClose, ...slider }: SliderPopoverProps) {
  return (
    <Popover label={slider.label} anchor={anchor} sides={['above', 'left']} onClose={onClose}>
      <Slider {...slider} />
    </Popover>
  );
}
