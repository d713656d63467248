// Keyboard navigation of a seat map. It goes by position on the screen, because a coach is drawn
// upright on a phone and on its side on a desktop.
export interface Point {
  x: number
  y: number
}

const directions: Record<string, Point> = {
  ArrowLeft: { x: -1, y: 0 },
  ArrowRight: { x: 1, y: 0 },
  ArrowUp: { x: 0, y: -1 },
  ArrowDown: { x: 0, y: 1 },
  Home: { x: -1, y: 0 },
  End: { x: 1, y: 0 },
}
const tolerancePx = 4
const offLinePenalty = 1000

// The index of the cell that a key leads to; undefined for a key that does not navigate.
export function nextCell(centres: readonly Point[], current: number, { key, ctrlKey }: Pick<KeyboardEvent, 'key' | 'ctrlKey'>): number | undefined {
  const direction = directions[key]
  const origin = centres[current]
  if (!direction || !origin) return undefined
  const toEdge = key === 'Home' || key === 'End'
  if (toEdge && ctrlKey) return key === 'Home' ? 0 : centres.length - 1

  const ahead = centres
    .map(({ x, y }, index) => ({
      index,
      along: (x - origin.x) * direction.x + (y - origin.y) * direction.y,
      across: Math.abs(direction.x ? y - origin.y : x - origin.x),
    }))
    .filter(({ along }) => along > tolerancePx)
  const inLine = ahead.filter(({ across }) => across <= tolerancePx).sort((a, b) => a.along - b.along)
  if (toEdge) return inLine.at(-1)?.index ?? current
  // A short row has no cell in line, and must still be reachable.
  const nearest = ahead.sort((a, b) => (a.along - b.along) * offLinePenalty + a.across - b.across)[0]
  return (inLine[0] ?? nearest)?.index ?? current
}
