// A family of four comes from the company's website, and books a return with a change on a phone.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { fileURLToPath } from 'node:url'
import { addGermanTranslations, notGerman } from '../../../test/drill/demo-translations.mjs'
import { Inbox } from '../../../test/drill/guest-mail.mjs'
import { missingTexts, pagesOf } from '../../../test/drill/pdf-text.mjs'
import { visible } from '../browser.mjs'
import { barcodeOnScreen } from '../console/gate.steps.mjs'
import { signInToApi } from '../console/harness.mjs'
import { closeNow, startServer as startDemoServer } from '../console/server.mjs'
import { allTrainsListed, chooseTrain } from './search.steps.mjs'
import { dateIn } from './trips.steps.mjs'

export const variants = ['de-phone', 'zh-desktop', 'en-phone']

let inbox
export const startServer = async () =>
  startDemoServer({ feed: fileURLToPath(new URL('../../../demo/coach', import.meta.url)), flags: (inbox = await new Inbox().start()).flags() })

const names = ['Anna Berg', 'Ben Berg', 'Clara Berg', 'David Berg']
const screenHeight = 844

export default async function ({ open, step, server, language, device, t }) {
  const { api } = await signInToApi(server.url, 'staff')
  await api('PUT', '/admin/languages', { languages: ['en', 'de', 'zh'] })
  await addGermanTranslations(api)
  const family = await open({ options: { serviceWorkers: 'block' } })
  const { page, button, field, inspect } = family
  // In German, no page that is inspected may have English or Chinese, also not in labels. The menu of languages is exempt.
  family.inspect = async (what) => {
    await inspect(what)
    if (language === 'de') assert.deepEqual(notGerman(`${await page.title()} ${await page.locator('body').ariaSnapshot()}`.replace('中文', '')), [], what)
  }
  const [outward, inbound] = [await dateIn(family.api, 9), await dateIn(family.api, 12)]
  const otherSites = []
  page.on('request', (request) => new URL(request.url()).hostname !== '127.0.0.1' && otherSites.push(request.url()))

  await step('the console’s search box leads from another site to the connections, where nothing runs direct', async () => {
    const staff = await open({ username: 'staff' })
    await staff.page.goto(`${server.url}/console/shop/search-box`)
    await staff.page.locator('main select').selectOption(language)
    const code = staff.page.locator('pre', { hasText: t('search.submit').replace(/[^ -~]/gu, (character) => `&#${character.codePointAt(0)};`) })
    const pasted = await code.innerText()
    const { site } = await staff.api('GET', '/admin/connections')
    assert(pasted.includes(`action="${site}/journeys"`), pasted)
    const html = `<meta name="viewport" content="width=device-width">${pasted.replace(site, server.url)}`
    await staff.inspect('search-box-code')
    const website = createServer((_, response) => response.writeHead(200, { 'content-type': 'text/html; charset=windows-1252' }).end(html))
    await once(website.listen(0, '127.0.0.1'), 'listening')
    try {
      await page.goto(`http://127.0.0.1:${website.address().port}/`)
      await field(t('search.from')).fill(language === 'zh' ? '纽伦堡' : 'Nürnberg')
      await field(t('search.to')).fill('Wien')
      await field(t('search.when.outward.date')).fill(outward)
      await field(t('search.when.inbound.date')).fill(inbound)
      await field(t('party.adults')).fill('2')
      await field(t('party.ages')).fill('6, 9')
      await family.picture('search-box')
      await button(t('search.submit')).click()
      await allTrainsListed(family)
    } finally {
      closeNow(website)
    }
    await visible(page.getByText(t('journey.changes', { count: 1 })))
    await family.inspect('family-results')
  })

  const flex = language === 'zh' ? '灵活票' : 'Flex'
  const estimate = () => page.locator('main [aria-live=polite] span').last().innerText()
  let taps = 0
  const tap = (target) => (++taps, target.click())

  await step('the form has one fare to choose for each direction, and is at most three screens long', async () => {
    await tap(page.locator('[data-choice]:enabled').first())
    await visible(button(t('journey.changeOutward')))
    await allTrainsListed(family)
    const offered = await page.locator('[data-choice]:enabled').first().innerText()
    await tap(page.locator('[data-choice]:enabled').first())
    const fares = page.getByRole('radiogroup', { name: t('product.fare.heading') })
    await visible(fares.nth(1))
    assert.equal(await fares.count(), 2)
    assert(offered.includes(await estimate()), offered)
    await tap(fares.last().getByRole('radio', { name: flex }))
    for (const [index, name] of names.entries()) {
      await tap(field(t('passenger.name')).nth(index))
      await page.keyboard.type(name)
    }
    await tap(field(t('guest.email')))
    await page.keyboard.type('anna@example.org')
    await page.keyboard.press('Tab')
    await visible(page.getByText(t('booking.total'), { exact: true }))
    await family.inspect('family-form')
    const height = await page.evaluate(() => document.documentElement.scrollHeight)
    assert(device !== 'phone' || height <= 3 * screenHeight, `the form is ${height} pixels long`)
  })

  await step('legs and prices are there for whoever opens them', async () => {
    await page.getByText(t('booking.byLeg')).first().click()
    await page.getByText(t('booking.breakdown'), { exact: true }).click()
    assert.equal(await page.getByRole('radiogroup', { name: t('product.fare.heading') }).count(), 4)
    assert.equal(await page.getByRole('region', { name: t('booking.summary') }).getByRole('listitem').count(), 16)
    await family.inspect('family-details')
  })

  await step('the payment takes at most 12 taps from the results, and each stop is on a map', async () => {
    await tap(button(t('booking.hold')))
    await page.waitForURL('**/orders/*')
    await visible(page.getByRole('button', { name: /€/ }))
    await family.inspect('family-payment')
    await tap(page.getByRole('button', { name: /€/ }))
    assert(taps <= 12, `${taps} taps`)
    const maps = page.locator('a[href^="https://www.openstreetmap.org/"]')
    await visible(maps.nth(3))
    assert.match(await maps.first().getAttribute('href'), /mlat=49\.45000&mlon=11\.09000/)
    await family.inspect('family-booking')
    assert.deepEqual(otherSites, [])
  })

  const passes = page.locator('[data-boarding-pass]')
  const singles = page.locator('[data-single-tickets]')
  async function download(label) {
    const [file] = await Promise.all([page.waitForEvent('download'), button(label).click()])
    return readFileSync(await file.path())
  }

  await step('they get two barcodes and two pages', async () => {
    await visible(passes.last().getByRole('img').locator('path'))
    assert.equal(await page.getByRole('button', { name: t('ticket.enlarge') }).count(), 2)
    assert.match(await barcodeOnScreen(family), /^CP1[\w-]{108}$/)
    const pages = pagesOf(await download(t('order.pdf')))
    assert.equal(pages.length, 2)
    if (language === 'de') assert.deepEqual(notGerman(pages.flat().map(({ text }) => text).join(' ')), [])
  })

  await step('a passenger’s single tickets have the chosen fares, and can be shared', async () => {
    for (const direction of await singles.all()) await button(names[1], direction).click()
    const cards = await singles.getByRole('article').allInnerTexts()
    assert.deepEqual(cards.map((text) => /Flex|灵活票/.test(text)), [false, false, true, true])
    await family.inspect('family-singles')
    await button(names[1], singles.last()).click()
    assert.deepEqual(missingTexts(await download(t('boardingPass.share')), names), [names[0], names[2], names[3]])
    await button(t('boardingPass.refund')).click()
    // Only the way back can be refunded.
    assert.equal(await page.getByRole('dialog').getByRole('checkbox', { name: names[1], checked: true }).count(), 2)
    await page.keyboard.press('Escape')
    await button(names[1], singles.first()).click()
  })

  await step('the buyer corrects a name and adds an infant', async () => {
    const dialog = page.getByRole('dialog')
    await button(t('names.change')).click()
    await dialog.getByRole('textbox').nth(1).fill('Bernd Berg')
    await family.inspect('family-names')
    await button(t('names.save')).click()
    await visible(passes.last().getByText('Bernd Berg'))
    await button(t('infant.add')).click()
    await field(t('passenger.name'), dialog).fill('Emil Berg')
    await family.inspect('family-infant')
    await button(t('infant.confirm'), dialog).click()
    await visible(page.getByText(t('order.confirmed.INFANT')))
    assert.deepEqual((await passes.allInnerTexts()).map((text) => text.includes('Emil Berg')), [true, true])
    await family.inspect('family-with-infant')
  })

  await step('the link of the email opens the boarding pass without a network', async () => {
    const { token } = await inbox.email('anna@example.org', 1)
    await page.route('**/api/v1/**', (route) => route.abort())
    await family.goto(`/booking#token=${token}`)
    await visible(passes.first().getByRole('img').locator('path'))
    await page.unroute('**/api/v1/**')
  })

  await step('a group books under its buyer’s name, and pastes the others later', async () => {
    await family.goto(`/journeys?from=MUC&to=SZG&date=${outward}&adults=6`)
    await chooseTrain(family)
    await field(t('passenger.name')).first().fill(names[0])
    await button(t('names.later')).click()
    await field(t('guest.email')).fill('anna@example.org')
    await family.inspect('group-form')
    await button(t('booking.hold')).click()
    await page.waitForURL('**/orders/*')
    await page.getByRole('button', { name: /€/ }).click()
    await visible(page.getByText(t('names.missing', { count: 5 })))
    await family.inspect('group-booking')
    await button(t('names.change')).click()
    await page.getByRole('dialog').getByRole('textbox').nth(1).evaluate((input, text) => {
      const clipboardData = new DataTransfer()
      clipboardData.setData('text/plain', text)
      input.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
    }, names.slice(1).map((name, index) => `${index + 2}. ${name}\r\n`).join(''))
    await button(t('names.save')).click()
    await visible(passes.getByText('David Berg'))
    assert.deepEqual(await passes.locator('bdi').allInnerTexts(), [...names, 'Anna Berg +4', 'Anna Berg +5'])
  })

  await step('a form without names shows the total of the results, with the return discount', async () => {
    await family.goto(`/journeys?from=MUC&to=SZG&date=${await dateIn(family.api, 1)}&return_date=${await dateIn(family.api, 2)}&adults=2`)
    await chooseTrain(family)
    await visible(button(t('journey.changeOutward')))
    await allTrainsListed(family)
    const offered = await page.locator('[data-choice]:enabled').first().innerText()
    await chooseTrain(family)
    await visible(page.getByText(t('booking.discounts'), { exact: true }))
    assert(offered.includes(await estimate()), offered)
    await page.getByRole('radio', { name: flex }).last().check()
    assert(!offered.includes(await estimate()), offered)
  })
}
