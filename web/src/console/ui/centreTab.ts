// Scrolls a bar of tabs that is wider than the screen to its current one. The bar must be positioned.
export function centreTab(bar: HTMLElement | null | undefined): void {
  const current = bar?.querySelector<HTMLElement>('[aria-current=page], [aria-selected=true]')
  if (bar && current) bar.scrollLeft = current.offsetLeft - (bar.clientWidth - current.offsetWidth) / 2
}
