// A clerk's work at the counter, by keyboard alone. Amounts are texts as they are typed, such as '200'.

// Waits for the focus, so that a step fails if the page did not move it there.
export const focused = ({ page }, locator) => locator.and(page.locator(':focus')).waitFor()

export async function enter(clerk, locator, text = '') {
  await focused(clerk, locator)
  await clerk.page.keyboard.type(text)
  // A payment ignores a lone Enter until its amount could be read.
  await clerk.page.locator('[data-unseen]').waitFor({ state: 'detached' })
  await clerk.page.keyboard.press('Enter')
}

export const shownAmount = ({ page }, name) => page.locator(`[data-amount=${name}]`).innerText()

export async function openShift(clerk, { float }) {
  // Headless Chromium crashes when its PDF viewer prints. Without the viewer the page saves the file.
  await clerk.page.addInitScript(() => Object.defineProperty(navigator, 'pdfViewerEnabled', { value: false }))
  await clerk.goto('/counter')
  await enter(clerk, clerk.field(clerk.t('c.counter.shift.float')), float)
  await clerk.page.locator('[data-amount=drawer]').waitFor()
}

// Without `from`, the last sale's station stays. `date` is as the field takes it, such as '+1'. Without
// `service` it is the first one that has room.
export async function chooseTrip(clerk, { from, to, date, service, keys = [] }) {
  const { page, t } = clerk
  const station = (key) => page.getByRole('combobox', { name: t(key), exact: true })
  await page.locator('[role=combobox]:focus').waitFor()
  if (from) {
    if (await station('c.counter.to').and(page.locator(':focus')).count()) await page.keyboard.press('Shift+Tab')
    await enter(clerk, station('c.counter.from'), from)
  }
  await enter(clerk, station('c.counter.to'), to)
  await enter(clerk, clerk.field(t('c.counter.date')), date)
  await chooseOffer(clerk, { service, keys })
}

export async function chooseOffer(clerk, { service = '', keys = [] }) {
  const { page } = clerk
  await page.locator('[type=radio]:focus').waitFor()
  for (const key of [...service, ...keys]) await page.keyboard.press(key)
  await page.keyboard.press('Enter')
}

// The last Enter holds the seats. A passenger may be {} where names are optional.
export async function enterPassengers(clerk, passengers) {
  for (const [row, { name, number }] of passengers.entries()) {
    if (name) await enter(clerk, clerk.field(clerk.t('passenger.name')).nth(row), name)
    await focused(clerk, clerk.field(clerk.t(!name ? 'passenger.name' : number ? 'passenger.number' : 'passenger.numberOptional')).nth(row))
    await clerk.page.keyboard.type(number ?? '')
    await clerk.page.keyboard.press(row + 1 < passengers.length ? 'F4' : 'Enter')
  }
}

export async function finishedSale(clerk) {
  await focused(clerk, clerk.button(clerk.t('c.counter.nextSale')))
  const link = clerk.page.locator('[data-reference]')
  return { orderId: (await link.getAttribute('href')).split('/').at(-1), reference: await link.innerText() }
}

export async function takeCash(clerk, tendered) {
  await enter(clerk, clerk.field(clerk.t('c.counter.tendered')), tendered)
  return { ...(await finishedSale(clerk)), change: await shownAmount(clerk, 'change') }
}

// All that is due, or all but `cash`.
export async function takeCard(clerk, { cash = '' } = {}) {
  const { page, t } = clerk
  await focused(clerk, clerk.field(t('c.counter.tendered')))
  await page.keyboard.type(cash)
  await page.keyboard.press(cash ? 'F6' : 'ArrowDown')
  await page.locator('[value=card]:checked').waitFor()
  await page.keyboard.press('Enter')
  return finishedSale(clerk)
}

// From the result of a sale to the next sale.
export async function voidSale(clerk) {
  await clerk.page.keyboard.press('F6')
  await enter(clerk, clerk.button(clerk.t('c.counter.void.confirm')))
  await focused(clerk, clerk.button(clerk.t('c.counter.done')))
  await clerk.inspect('voided')
  await enter(clerk, clerk.button(clerk.t('c.counter.done')))
}

// A whole sale on the counter page, within an open shift. Without `tendered` or `byCard` it is paid in exact cash.
export async function sell(clerk, { passengers, tendered, byCard, ...trip }) {
  await chooseTrip(clerk, trip)
  await enterPassengers(clerk, passengers)
  const sale = await (byCard ? takeCard(clerk) : takeCash(clerk, tendered))
  await clerk.page.keyboard.press('Enter')
  return sale
}

// Ends on the shift's page, and returns the shift's id. `tenders` has the other totals by name, such as { Card: '18' }.
export async function closeShift(clerk, { counted, tenders = {}, note = '' }) {
  const { page, t } = clerk
  await clerk.goto('/counter')
  await page.locator('[data-amount=drawer]').waitFor()
  await page.keyboard.press('F10')
  await focused(clerk, clerk.field(t('c.counter.shift.counted')))
  await page.keyboard.type(counted)
  for (const [tender, total] of Object.entries(tenders)) {
    const field = clerk.field(t('c.counter.tender.counted', { tender }))
    await page.keyboard.press('Tab')
    await focused(clerk, field)
    await page.keyboard.type(total)
  }
  await page.keyboard.press('Tab')
  await enter(clerk, clerk.field(t('c.counter.shift.note')), note)
  await page.locator('[data-amount=expected]').waitFor()
  return page.url().split('/').at(-1)
}
