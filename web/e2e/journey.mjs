// The main job in a real browser: register, search, choose a seat, hold, pay, ticket, refund.
// BASE_URL names the running program (with tickets between E2E_FROM and E2E_TO), SCREENSHOT_DIR takes pictures.
import { base, devices, fitWidth, launch, open, visible } from './browser.mjs'
import { Checks } from './checks.mjs'
import { residentId } from './people.mjs'
import { texts } from './texts.mjs'

const from = { typed: process.env.E2E_FROM_TYPED ?? 'bjn', name: process.env.E2E_FROM ?? '北京南' }
const to = { name: process.env.E2E_TO ?? '上海虹桥', nameEn: process.env.E2E_TO_EN ?? process.env.E2E_TO ?? 'Shanghai Hongqiao' }
const far = process.env.E2E_FAR ?? '西安北' // with changes only, from `changeFrom`
const changeFrom = process.env.E2E_CHANGE_FROM ?? '曲阜东'

const buyers = [
  {
    name: 'zh-desktop',
    language: 'zh',
    device: devices.desktop,
    people: ['王小明'],
  },
  {
    name: 'en-phone',
    language: 'en',
    device: devices.phone,
    people: ['Li Hua', 'Zhao Lei'],
  },
]

const checks = new Checks()
const browser = await launch()
try {
  for (const buyer of buyers) await buy(buyer)
} finally {
  await browser.close()
}
process.exit(checks.report())

async function buy({ name, language, device, people }) {
  const t = texts[language]
  const { context, page, complaints, picture } = await open(browser, name, device)
  const button = (label, scope = page) => scope.getByRole('button', { name: label })

  checks.begin(name, () => picture('failed'))

  const username = `e2e-${Date.now().toString(36)}-${Math.floor(Math.random() * 1e6)}`
  await checks.step('registers an account', async () => {
    await page.goto(base)
    await page.getByRole('banner').getByRole('link', { name: t.signIn }).click()
    await button(t.newHere).click()
    await page.getByLabel(t.username).fill(username)
    await page.getByLabel(t.password, { exact: true }).fill('correct horse battery')
    await page.getByLabel(t.email).fill(`${username}@example.org`)
    await picture('register')
    await button(t.createAccount).click()
    await visible(page.getByRole('button', { name: username }))
  })

  await checks.step('searches by initials and by name', async () => {
    await page.getByRole('combobox', { name: t.from }).fill(from.typed)
    await page.getByRole('option', { name: from.name, exact: false }).first().click()
    const end = page.getByRole('combobox', { name: t.to })
    await end.fill(to.name)
    await visible(page.getByRole('option', { name: to.name, selected: true }))
    await picture('stations')
    await end.press('Enter')
    await button(t.date).click()
    await page.getByRole('dialog').locator('button:enabled').nth(2).click()
    await picture('search')
    await button(t.search).click()
    await visible(page.getByRole('article'))
  })

  await checks.step('sees stops and live counts of a departure', async () => {
    const first = page.getByRole('article').first()
    await button(t.stops, first).click()
    await visible(first.getByRole('listitem').filter({ hasText: language === 'en' ? to.nameEn : to.name }))
    await visible(first.getByText(t.live))
    await picture('journeys', { fullPage: false })
  })

  await checks.step('picks a service and a class', async () => {
    await page.getByRole('article').getByRole('button', { name: t.secondClass, disabled: false }).first().click()
    await page.waitForURL('**/book')
    await visible(page.getByRole('heading', { name: t.passengers }))
  })

  await checks.step('fills in the passengers', async () => {
    for (const [index, person] of people.entries()) {
      if (index > 0) await button(t.addPassenger).click()
      const form = page.getByRole('group', { name: t.passenger(index + 1) })
      await form.getByLabel(t.name, { exact: true }).fill(person)
      await form.getByLabel(t.number).fill('110101199001010000')
    }
    await button(t.hold).click()
    await visible(page.getByText(t.wrongNumber))
    for (const index of people.keys()) {
      await page.getByRole('group', { name: t.passenger(index + 1) }).getByLabel(t.number).fill(residentId())
    }
    await page.getByText(t.wrongNumber).first().waitFor({ state: 'detached' })
  })

  const seats = []
  await checks.step('picks a seat for each passenger', async () => {
    await page.getByRole('radio', { name: t.chooseSeats }).check()
    for (let picked = 0; picked < people.length; ++picked) {
      const seat = page.locator('button[aria-pressed="false"]:enabled').filter({ hasText: /^[A-F]$/ }).first()
      const [, coach, label] = (await seat.getAttribute('aria-label')).match(t.seatLabel)
      seats.push(t.coachSeat(coach, label))
      await seat.click()
    }
    await visible(page.getByText(t.picked(people.length)))
    await picture('seats')
  })

  await checks.step('holds the seats and sees the countdown', async () => {
    await button(t.hold).dblclick()
    await page.waitForURL('**/orders/*')
    const timer = page.getByRole('timer')
    const before = (await timer.textContent()).trim()
    await visible(timer.filter({ hasNotText: before }))
    for (const seat of seats) await visible(page.getByText(seat, { exact: false }))
    await picture('held')
  })

  await checks.step('pays', async () => {
    await button(t.pay).click()
    await visible(page.getByText(t.ticketed, { exact: true }))
  })

  await checks.step('sees each ticket with its barcode', async () => {
    const codes = page.getByRole('img', { name: t.code })
    await visible(codes.nth(people.length - 1).locator('path, rect'))
    if ((await codes.count()) !== people.length) throw new Error(`${await codes.count()} codes`)
    await picture('ticket')
  })

  await checks.step('gets an invoice', async () => {
    await button(t.invoice).click()
    const dialog = page.getByRole('dialog')
    await dialog.getByLabel(t.buyer).fill('Smith & <Sons>')
    await picture('invoice', { fullPage: false })
    const [file] = await Promise.all([page.waitForEvent('download'), button(t.saveInvoice, dialog).click()])
    if (!/^\d{4}-\d{6}\.pdf$/.test(file.suggestedFilename())) throw new Error(file.suggestedFilename())
    await dialog.waitFor({ state: 'detached' })
  })

  await checks.step('finds the one order among my orders', async () => {
    await page.getByRole('banner').getByRole('link', { name: t.orders }).click()
    const order = page.getByRole('main').getByRole('link').filter({ hasText: people[0] })
    await visible(order)
    if ((await order.count()) !== 1) throw new Error(`${await order.count()} orders after a double click`)
    await picture('orders')
    await order.click()
  })

  await checks.step('finds the ticket again after a reload', async () => {
    await page.waitForURL('**/orders/*')
    const code = page.getByRole('img', { name: t.code }).nth(people.length - 1).locator('path, rect')
    await visible(code)
    await page.reload()
    await visible(code)
  })

  await checks.step('changes the tickets to another train', async () => {
    await page.getByRole('button', { name: t.change, exact: true }).first().click()
    await page.waitForURL('**/change*')
    for (const person of people) await page.getByRole('checkbox', { name: person }).check()
    await visible(page.getByRole('article'))
    await picture('change')
    await page.getByRole('article').nth(1).getByRole('button', { name: t.secondClass, disabled: false }).first().click()
    const dialog = page.getByRole('dialog')
    await visible(dialog.getByText(t.changeFee))
    await picture('change-cost', { fullPage: false })
    await button(t.confirmChange, dialog).click()
    await page.waitForURL((url) => url.pathname.startsWith('/orders/') && !url.pathname.endsWith('/change'))
    await visible(page.getByText(t.ticketed, { exact: true }).or(page.getByText(t.changePending)))
    if (await page.getByText(t.changePending).isVisible()) await button(t.pay).click()
    await visible(page.getByText(t.ticketed, { exact: true }))
    await visible(page.getByRole('img', { name: t.code }).nth(people.length - 1).locator('path, rect'))
    await picture('changed')
    await page.getByRole('link', { name: t.oldOrder }).click()
    await visible(page.getByText(t.changedStatus, { exact: true }))
    await picture('old-order')
    await page.goBack()
    await visible(page.getByRole('img', { name: t.code }).nth(people.length - 1))
  })

  await checks.step('refunds every ticket, one by one', async () => {
    for (let left = people.length; left > 0; --left) {
      await page.getByRole('button', { name: t.refund, exact: true }).first().click()
      const dialog = page.getByRole('dialog')
      await visible(dialog.getByText(t.refundSum))
      if (left === people.length) await picture('refund', { fullPage: false })
      await button(t.confirmRefund, dialog).click()
      await dialog.waitFor({ state: 'detached' })
    }
    await visible(page.getByText(t.refunded, { exact: true }))
    await page.getByRole('img', { name: t.code }).waitFor({ state: 'detached' })
    await picture('refunded')
  })

  await checks.step('finds journeys with changes where nothing goes directly', async () => {
    await page.goto(base)
    for (const [label, name] of [[t.from, changeFrom], [t.to, far]]) {
      const box = page.getByRole('combobox', { name: label })
      await box.fill(name)
      await visible(page.getByRole('option', { name, selected: true }))
      await box.press('Enter')
    }
    await button(t.date).click() // late in the evening nothing leaves today any more
    await page.getByRole('dialog').locator('button:enabled').nth(2).click()
    await page.getByRole('checkbox', { name: t.withChanges }).check()
    await button(t.search).click()
    await visible(page.getByRole('article').filter({ hasText: t.changes }))
    await picture('changes', { fullPage: false })
    const first = page.getByRole('article').first()
    await button(t.stops, first).click()
    await visible(first.getByText(t.live))
    await picture('changes-stops', { fullPage: false })
  })

  await checks.step('books all legs as one order', async () => {
    await button(t.allLegs, page.getByRole('article').first()).click()
    await page.waitForURL('**/book')
    const form = page.getByRole('group', { name: t.passenger(1) })
    await form.getByLabel(t.name, { exact: true }).fill(people[0])
    await form.getByLabel(t.number).fill(residentId())
    await picture('changes-booking')
    await button(t.hold).click()
    await page.waitForURL('**/orders/*')
    await button(t.pay).click()
    const codes = page.getByRole('img', { name: t.code })
    await visible(codes.nth(1).locator('path, rect'))
    await picture('changes-tickets')
  })

  await checks.step('keeps a phone number, saves all data, and cannot leave before the journey', async () => {
    await page.getByRole('banner').getByRole('button', { name: username }).click()
    await page.getByRole('banner').getByRole('link', { name: t.myData }).click()
    await page.getByLabel(t.phone).fill('138 0013 8000')
    await button(t.save).click()
    await visible(page.getByRole('status').filter({ hasText: t.saved }))
    if ((await page.getByLabel(t.phone).inputValue()) !== '+8613800138000') throw new Error('the number has another form')
    await Promise.all([page.waitForEvent('download'), button(t.downloadData).click()])
    await button(t.eraseAccount).click()
    await page.getByLabel(t.username).fill(username)
    await page.getByLabel(t.password, { exact: true }).fill('correct horse battery')
    await button(t.eraseForGood).click()
    await visible(page.getByRole('alert').filter({ hasText: t.journeysAhead }))
    await picture('my-data')
  })

  await checks.step('fits the width of the screen', () => fitWidth(page))

  await checks.step('complains of nothing in the console', async () => {
    // The browser notes refusals, too: there is no invoice yet, and an account with journeys ahead stays.
    const others = complaints.filter((text) => !/status of (404|409)/.test(text))
    if (others.length) throw new Error(others.join('\n'))
  })
  await context.close()
}
