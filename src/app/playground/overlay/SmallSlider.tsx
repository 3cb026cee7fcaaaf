import { Popover, Slider, type SliderProps } from '../../../ui/index.ts';

export type SmallSliderProps = SliderProps & { readonly anchor: HTMLElement; readonly onClose: () => void };

/** An action's slider in a popover, for rows with space for only its value. */
export function SmallSlider({ anchor, onClose, ...slider }: SmallSliderProps) {
  return (
    <Popover label={slider.label} anchor={anchor} sides={['above', 'left']} onClose={onClose}>
      <Slider {...slider} />
    </Popover>
  );
}
