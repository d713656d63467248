// Search and results: lowest fares, filters in the address, the phone's first screen, the keyboard, and a return trip as one order.
import assert from 'node:assert/strict'
import { devices, fitWidth, visible } from '../browser.mjs'
import { enterPassenger, placedOrder } from './booking.steps.mjs'
import { allTrainsListed, chooseDate, chooseFirstTrainByKeyboard, chooseParty, chooseStations, chooseTrain } from './search.steps.mjs'

export const variants = ['en-phone', 'zh-desktop']

const longNames = { VNP: 'Frankfurt (Main) Flughafen Regionalbahnhof', AOH: 'Mönchengladbach Hauptbahnhof' }

// The words in `main` that are split over two lines. A hyphen may end a line.
function brokenWords() {
  const broken = []
  const walker = document.createTreeWalker(document.querySelector('main'), NodeFilter.SHOW_TEXT)
  while (walker.nextNode()) {
    for (const { 0: word, index } of walker.currentNode.data.matchAll(/[\p{Script=Latin}\d:]{2,}|\d+月\d+日/gu)) {
      const range = new Range()
      range.setStart(walker.currentNode, index)
      range.setEnd(walker.currentNode, index + word.length)
      const bottoms = [...range.getClientRects()].map(({ bottom }) => bottom)
      if (Math.max(...bottoms) - Math.min(...bottoms) > 8) broken.push(word)
    }
  }
  return broken
}

export default async function ({ step, open, t, language, device }) {
  // Most passengers have smooth scrolling, and Back must restore the position with it.
  const buyer = await open({ username: 'demo', options: { serviceWorkers: 'block', reducedMotion: 'no-preference' } })
  const { page, api, button } = buyer
  const { today } = await api('GET', '/settings')
  const day = (offset) => new Date(Date.parse(today) + offset * 86_400_000).toISOString().slice(0, 10)
  const name = (zh, en) => (language === 'zh' ? zh : en)
  const cards = page.getByRole('article')
  const trains = () => allTrainsListed(buyer).then(() => cards.evaluateAll((all) => all.map((card) => card.ariaLabel)))
  const radio = (text, scope = page) => scope.getByRole('radio', { name: text, exact: true })
  const yuan = (text) => Number(/¥([\d,.]+)/.exec(text)[1].replaceAll(',', ''))
  const parameter = (key) => new URL(page.url()).searchParams.get(key)

  await step('the form takes a return trip for two, and its calendar shows fares', async () => {
    await buyer.goto('/')
    await chooseStations(buyer, { from: name('北京', 'Beijing'), to: name('上海', 'Shanghai') })
    await radio(t('search.tripTypes.return')).check()
    await chooseParty(buyer, { adults: 2 })
    await chooseDate(buyer, day(3), 'search.when.outward.date')
    await page.getByRole('button', { name: t('search.when.inbound.date') }).click()
    await visible(page.locator(`[data-day="${day(4)}"] [data-fare=available]`))
    assert.equal(await page.locator(`[data-day="${day(2)}"]`).count(), 0, 'the return cannot be before the outward date')
    await buyer.inspect('calendar')
    await page.locator(`[data-day="${day(3)}"]`).click()
    await button(t('search.submit')).click()
  })

  await step('the date strip shows the lowest fare of the results', async () => {
    const fare = page.locator(`[data-date="${day(3)}"] [data-fare=available]`)
    await Promise.all([allTrainsListed(buyer), visible(fare)])
    const prices = (await page.locator('[data-choice]:enabled').allInnerTexts()).map(yuan)
    assert.equal(yuan(await fare.innerText()), Math.min(...prices))
    await buyer.inspect('outward')
  })

  if (device === 'phone') {
    await step('three whole trains fit on the first screen', async () => {
      await visible(page.getByRole('banner').getByText(t('app.sampleAndSandbox')))
      const { y, height } = await cards.nth(2).boundingBox()
      assert.equal(await page.evaluate(() => window.scrollY), 0)
      assert(y + height <= 844, `the third train ends at ${y + height}`)
    })
  }

  await step('filters and order fetch nothing, and survive a reload', async () => {
    const all = await trains()
    const requests = []
    const record = (request) => /\/api\/v1\/(journeys|lowest-fares)/.test(request.url()) && requests.push(request.url())
    page.on('request', record)
    if (device === 'phone') await button(t('journey.filters')).click()
    await page.getByRole('group', { name: t('journey.departureStation') }).getByRole('button', { name: name('北京南', 'Beijing South') }).click()
    await radio(t('journey.sorts.duration')).check()
    await page.waitForURL(/sort=duration/)
    await buyer.inspect('filtered')
    page.off('request', record)
    assert.deepEqual(requests, [])
    const chosen = await trains()
    assert(chosen.length > 3 && chosen.length < all.length)
    if (device === 'phone') await button(t('journey.show', { count: chosen.length })).click()
    await page.reload()
    assert.deepEqual(await trains(), chosen)
  })

  await step('Back and a reload return to the same filters and scroll position', async () => {
    const before = await trains()
    await cards.last().evaluate((card) => card.scrollIntoView({ behavior: 'instant' }))
    const scrolled = await page.evaluate(() => window.scrollY)
    assert(scrolled > 0)
    await chooseTrain(buyer, { train: before.at(-1) })
    await visible(button(t('journey.changeOutward')))
    for (const navigate of [() => page.goBack(), () => page.reload()]) {
      await navigate()
      await page.waitForFunction((y) => Math.abs(window.scrollY - y) < 2, scrolled)
      assert.deepEqual(await trains(), before)
    }
  })

  await step('the return lists only trains after the outward one, also after a reload', async () => {
    await chooseTrain(buyer, { train: 'G3' })
    await button(t('journey.changeOutward')).click()
    await chooseTrain(buyer, { train: 'G1' })
    await page.waitForURL(/outward=/)
    await page.reload()
    await visible(page.getByRole('region', { name: t('journey.directions.outward') }).getByText('G1'))
    const search = async (from, to) => (await api('GET', `/journeys?${new URLSearchParams({ from, to, date: day(3) })}`)).journeys.map(({ legs }) => legs[0])
    const { arrives_at } = (await search('北京', '上海')).find(({ service }) => service === 'G1')
    const back = await search('上海', '北京')
    const later = back.filter(({ departs_at }) => departs_at > arrives_at).map(({ service }) => service)
    assert(later.length < back.length)
    assert.deepEqual((await trains()).sort(), later.sort())
    await buyer.inspect('return')
  })

  await step('both directions are paid as one order', async () => {
    await page.locator(`[data-date="${day(5)}"]`).click()
    await page.waitForURL(`**/*return_date=${day(5)}*`)
    await buyer.loaded()
    await chooseTrain(buyer)
    await enterPassenger(buyer, 'Li Hua')
    await enterPassenger(buyer, 'Wang Fang', 1)
    await visible(page.getByText(t('booking.total'), { exact: true }))
    await button(t('booking.hold')).click()
    const { order_id: id } = await placedOrder(buyer)
    await page.getByRole('button', { name: /¥/ }).click()
    await visible(page.getByRole('button', { name: t('ticket.enlarge') }))
    const { status, tickets } = await api('GET', `/orders/${id}`)
    assert.equal(status, 'TICKETED')
    const ways = tickets.map(({ from, departs_at }) => `${from.name.slice(0, 2)} ${departs_at.slice(0, 10)}`)
    assert.deepEqual(ways.sort(), [`上海 ${day(5)}`, `上海 ${day(5)}`, `北京 ${day(3)}`, `北京 ${day(3)}`])
  })

  await step('arrive-by lists the latest arrival first, overnight trains included', async () => {
    await buyer.goto(`/journeys?from=北京&to=上海&date=${day(3)}`)
    await button(t('search.changeLabel')).click()
    await radio(t('search.modes.arrive_by')).check()
    await buyer.field(t('search.when.single.time')).selectOption('13:00')
    await buyer.field(t('search.withChanges')).check()
    await buyer.inspect('edit')
    await button(t('search.submit')).click()
    await visible(radio(t('journey.sorts.arrival')))
    assert.equal(parameter('arrive_by'), '13:00')
    await allTrainsListed(buyer)
    const arrivals = (await cards.locator('.board-time:last-child').allInnerTexts()).map((text) => text.slice(0, 5))
    assert(arrivals[0] <= '13:00')
    assert.deepEqual(arrivals, [...arrivals].sort().reverse())
    await visible(cards.getByText('+1', { exact: true }))
    await cards.getByRole('button', { expanded: false }).first().click()
    await visible(cards.first().getByText(t('journey.live')))
    await buyer.inspect('arrive-by')
  })

  await step('on a desktop, a class is chosen with at most 16 keys, and each toolbar is one tab stop', async () => {
    const typist = device === 'desktop' ? buyer : await open({ username: 'demo', options: { viewport: devices.desktop.viewport, isMobile: false, hasTouch: false, serviceWorkers: 'block' } })
    const { page } = typist
    let keys = 0
    await typist.goto('/')
    await chooseFirstTrainByKeyboard(typist, { from: name('北京南', 'Beijing South'), to: name('上海虹桥', 'Shanghai Hongqiao') }, (key) => (++keys, page.keyboard.press(key)))
    assert(keys <= 16, `${keys} keys`)
    await page.goBack()
    await visible(page.getByRole('article'))
    for (const label of ['date.strip', 'journey.filters']) {
      assert.equal(await page.getByRole('toolbar', { name: t(label) }).locator('button:not([tabindex="-1"])').count(), 1)
    }
    await page.locator(`[data-date="${day(1)}"]`).press('ArrowRight')
    await page.keyboard.press('Enter')
    await visible(page.locator(`[data-date="${day(2)}"][aria-pressed=true]:focus`))
  })

  if (device === 'phone') {
    await step('long station names and dates stay whole at 320 pixels', async () => {
      await page.setViewportSize({ width: 320, height: 640 })
      await page.route(/\/api\/v1\/(journeys|stations|departures\/[^/]+$)/, async (route) => {
        const rename = (_, value) => (longNames[value?.code] ? { ...value, name: longNames[value.code], name_en: longNames[value.code] } : value)
        await route.fulfill({ json: JSON.parse(await (await route.fetch()).text(), rename) })
      })
      await buyer.goto(`/journeys?from=VNP&to=AOH&date=${day(3)}&return_date=${day(4)}&depart_after=08:00`)
      await visible(page.getByRole('heading', { name: longNames.AOH }))
      await cards.getByRole('button', { expanded: false }).first().click()
      await visible(cards.first().getByRole('listitem'))
      await buyer.inspect('narrow')
      assert.deepEqual(await page.evaluate(brokenWords), [])
      await button(t('search.changeLabel')).click()
      await page.getByRole('button', { name: t('search.when.outward.date') }).click()
      await visible(page.locator('[data-day] [data-fare]'))
      await buyer.picture('narrow-calendar', { fullPage: false })
      await fitWidth(page)
      assert.deepEqual(await page.evaluate(brokenWords), [])
    })
  }
}
