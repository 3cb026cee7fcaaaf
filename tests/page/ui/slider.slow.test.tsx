import { act, fireEvent, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { useState } from 'react';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { NumberField, Slider, type SliderProps } from '#page/ui/index.ts';
import { positionToValue, type Range, SLIDER_POSITIONS, stepFrom, valueToPosition } from '#page/ui/sliderScale.ts';

/** A parent that updates only on commit, as the panels do. */
function ControlledSlider(props: Partial<SliderProps> & { readonly onCommit?: (value: number) => void }) {
  const [value, setValue] = useState(props.value ?? 20);
  return (
    <Slider
      Field={NumberField}
      label="Failure rate"
      min={0}
      max={100}
      step={1}
      unit="%"
      {...props}
      value={value}
      onCommit={(next) => {
        props.onCommit?.(next);
        setValue(next);
      }}
    />
  );
}

const range = () => screen.getByRole('slider') as HTMLInputElement;
const field = () => screen.getByRole('spinbutton') as HTMLInputElement;

describe('Slider', () => {
  it('calls onChange for each move, and commits a drag once, with its last value', () => {
    const onChange = vi.fn();
    const onCommit = vi.fn();
    render(<ControlledSlider onChange={onChange} onCommit={onCommit} />);
    fireEvent.pointerDown(range());
    fireEvent.change(range(), { target: { value: '30' } });
    fireEvent.change(range(), { target: { value: '45' } });
    expect(onChange.mock.calls).toEqual([[30], [45]]);
    expect(onCommit).not.toHaveBeenCalled();
    // The pointer may be released anywhere.
    fireEvent.pointerUp(window);
    expect(onCommit.mock.calls).toEqual([[45]]);
    fireEvent.blur(range());
    expect(onCommit).toHaveBeenCalledTimes(1);
  });

  it('moves during a drag, although its parent updates only on commit', () => {
    render(<ControlledSlider />);
    fireEvent.pointerDown(range());
    fireEvent.change(range(), { target: { value: '77' } });
    expect(range().value).toBe('77');
    expect(field().value).toBe('77');
  });

  it('commits a key press before the page unloads', () => {
    const onCommit = vi.fn();
    render(<ControlledSlider onCommit={onCommit} />);
    fireEvent.keyDown(range(), { key: 'ArrowRight' });
    fireEvent.keyUp(range(), { key: 'ArrowRight' });
    fireEvent(window, new Event('beforeunload'));
    expect(onCommit.mock.calls).toEqual([[21]]);
  });

  it('debounces consecutive key presses into one commit', () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const onCommit = vi.fn();
    render(<ControlledSlider onCommit={onCommit} />);
    range().focus();
    for (let i = 0; i < 5; i += 1) {
      fireEvent.keyDown(range(), { key: 'ArrowRight' });
      fireEvent.keyUp(range(), { key: 'ArrowRight' });
      act(() => void vi.advanceTimersByTime(300));
    }
    expect(onCommit).not.toHaveBeenCalled();
    act(() => void vi.advanceTimersByTime(300));
    expect(onCommit.mock.calls).toEqual([[25]]);
    fireEvent.keyDown(range(), { key: 'End' });
    fireEvent.blur(range());
    expect(onCommit.mock.calls).toEqual([[25], [100]]);
  });

  it('commits immediately on a change without pointer or key, as from a screen reader', () => {
    const onCommit = vi.fn();
    render(<ControlledSlider onCommit={onCommit} />);
    fireEvent.change(range(), { target: { value: '21' } });
    expect(onCommit.mock.calls).toEqual([[21]]);
  });

  it('does not commit a drag that ends at the original value', () => {
    const onCommit = vi.fn();
    render(<ControlledSlider onCommit={onCommit} />);
    fireEvent.pointerDown(range());
    fireEvent.change(range(), { target: { value: '30' } });
    fireEvent.change(range(), { target: { value: '20' } });
    fireEvent.pointerUp(window);
    expect(onCommit).not.toHaveBeenCalled();
  });

  it('has `aria-valuetext` with the unit, or the label of a special value', () => {
    render(<ControlledSlider valueLabels={{ 0: 'never' }} />);
    expect(range()).toHaveAttribute('aria-valuetext', '20 %');
    fireEvent.change(range(), { target: { value: '0' } });
    expect(range()).toHaveAttribute('aria-valuetext', 'never');
    expect(screen.getByText('never')).toBeVisible();
  });

  it('has an accessible description', () => {
    render(<ControlledSlider description="How often an attempt fails." />);
    expect(range()).toHaveAccessibleDescription('How often an attempt fails.');
  });

  it('shows a fraction as a percentage, and commits the fraction', async () => {
    const onCommit = vi.fn();
    render(<ControlledSlider min={0} max={1} step={0.01} value={0.2} displayMultiplier={100} onCommit={onCommit} />);
    expect(field().value).toBe('20');
    await userEvent.clear(field());
    await userEvent.type(field(), '7{Enter}');
    expect(onCommit.mock.calls).toEqual([[0.07]]);
  });
});

describe('the number field', () => {
  it('commits once for Enter followed by blur', async () => {
    const onCommit = vi.fn();
    render(<ControlledSlider onCommit={onCommit} />);
    await userEvent.clear(field());
    await userEvent.type(field(), '33{Enter}');
    await userEvent.tab();
    expect(onCommit.mock.calls).toEqual([[33]]);
  });

  it('shows the range for an out-of-range number, and keeps the last valid one', async () => {
    const onCommit = vi.fn();
    render(<ControlledSlider onCommit={onCommit} />);
    await userEvent.clear(field());
    await userEvent.type(field(), '900');
    expect(screen.getByRole('alert')).toHaveTextContent('from 0 to 100');
    expect(field()).toBeInvalid();
    await userEvent.tab();
    expect(onCommit).not.toHaveBeenCalled();
    expect(field().value).toBe('20');
  });

  it('steps with the arrow keys, ten steps with Shift, and stops at the limit', async () => {
    const onCommit = vi.fn();
    render(<ControlledSlider value={15} onCommit={onCommit} />);
    await userEvent.type(field(), '{ArrowUp}{Shift>}{ArrowDown}{ArrowDown}{/Shift}');
    expect(onCommit.mock.calls).toEqual([[16], [6], [0]]);
  });

  it('accepts a decimal comma, and reverts on Esc', async () => {
    const onCommit = vi.fn();
    render(<ControlledSlider step={0.5} onCommit={onCommit} />);
    await userEvent.clear(field());
    await userEvent.type(field(), '2,5{Enter}');
    expect(onCommit.mock.calls).toEqual([[2.5]]);
    await userEvent.type(field(), '9{Escape}');
    expect(field().value).toBe('2.5');
  });
});

describe('a duration', () => {
  const duration = { unit: 'ms', max: 60_000, fieldMax: 3_600_000, step: 100, scale: 'log' } as const;

  it.each([
    ['250', 250, '250'],
    ['1,5s', 1_500, '1500'],
    ['5m', 300_000, '5 min'],
    ['90001', 90_001, '90001'],
  ])('typed as "%s" is committed exactly', async (text, ms, shown) => {
    const onCommit = vi.fn();
    render(<ControlledSlider {...duration} onCommit={onCommit} />);
    expect(field()).toHaveAttribute('inputmode', 'text');
    await userEvent.clear(field());
    await userEvent.type(field(), `${text}{Enter}`);
    expect(onCommit.mock.calls).toEqual([[ms]]);
    expect(field().value).toBe(shown);
  });

  it.each(['2h', '5x', '300,000'])('typed as "%s" is refused, and stays for correction', async (text) => {
    const onCommit = vi.fn();
    render(<ControlledSlider {...duration} onCommit={onCommit} />);
    await userEvent.clear(field());
    await userEvent.type(field(), `${text}{Enter}`);
    expect(screen.getByRole('alert')).toHaveTextContent('Enter 0 s to 1 h, such as 500ms or 2s.');
    expect(field().value).toBe(text);
    expect(onCommit).not.toHaveBeenCalled();
  });

  it('beyond the track stays until a step down', async () => {
    const onCommit = vi.fn();
    render(<ControlledSlider {...duration} value={300_000} onCommit={onCommit} />);
    expect(range().value).toBe(String(SLIDER_POSITIONS));
    range().focus();
    await userEvent.keyboard('{ArrowRight}{Tab}');
    expect(onCommit).not.toHaveBeenCalled();
    range().focus();
    await userEvent.keyboard('{ArrowLeft}{Tab}');
    expect(onCommit.mock.calls).toEqual([[60_000]]);
  });
});

describe('the logarithmic track', () => {
  const ranges: readonly Range[] = [
    { min: 0, max: 600_000, step: 100, scale: 'log' },
    { min: 1, max: 1_000, step: 1, scale: 'log' },
    { min: 0.1, max: 100, step: 0.1, scale: 'log' },
  ];

  it.each(ranges)('reaches both ends and is monotonic (%o)', (one) => {
    expect(positionToValue(0, one)).toBe(one.min);
    expect(positionToValue(SLIDER_POSITIONS, one)).toBe(one.max);
    let before = Number.NEGATIVE_INFINITY;
    for (let position = 0; position <= SLIDER_POSITIONS; position += 1) {
      const value = positionToValue(position, one);
      expect(value).toBeGreaterThanOrEqual(before);
      before = value;
    }
  });

  it.each(ranges)('can be stepped through by keyboard without getting stuck (%o)', (one) => {
    let value = one.min;
    for (let presses = 0; value < one.max; presses += 1) {
      const next = stepFrom(value, 1, one);
      expect(next).toBeGreaterThan(value);
      expect(presses).toBeLessThan(1_000);
      value = next;
    }
    expect(stepFrom(one.max, -1, one)).toBeLessThan(one.max);
  });

  it('gives each order of magnitude the same space', () => {
    const one: Range = { min: 1, max: 10_000, step: 1, scale: 'log' };
    expect(valueToPosition(100, one)).toBeCloseTo(SLIDER_POSITIONS / 2, 6);
  });
});
