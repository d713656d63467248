// What other stories do at the gate.
import { readBarcode } from '../barcode.mjs'
import { visible } from '../browser.mjs'

// The text of the first ticket's code, read from the screen. The person is on the shop's page of an order.
export async function barcodeOnScreen({ page, t }) {
  await page.getByRole('button', { name: t('ticket.enlarge') }).first().click()
  const code = page.getByRole('dialog').getByRole('img').first()
  await visible(code.locator('path'))
  const barcode = await readBarcode(code)
  await page.keyboard.press('Escape')
  return barcode
}

// The verdict of the scan that `action` causes: admit, refuse, check or unchecked.
export async function verdictAfter({ page }, action) {
  const number = Number(await page.locator('main [aria-live=assertive]').getAttribute('data-scan')) + 1
  await action()
  return page.locator(`[data-scan="${number}"][data-verdict]`).getAttribute('data-verdict')
}

// Scans a barcode as a scanner does that acts as a keyboard, and returns the verdict. Opens the gate page if need be.
export async function scanTicket(person, barcode) {
  const { page, t, goto, field } = person
  if (new URL(page.url()).pathname !== '/console/gate') await goto('/gate')
  await visible(field(t('c.gate.barcode')))
  return verdictAfter(person, async () => {
    // The first key moves the focus to the field. The rest goes at once, to save time.
    await page.keyboard.press(barcode[0])
    await page.keyboard.insertText(barcode.slice(1))
    await page.keyboard.press('Enter')
  })
}

// How many entries an IndexedDB store has.
export const storedCount = (page, database, store) =>
  page.evaluate(async ([database, store]) => {
    const result = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)))
    return result((await result(indexedDB.open(database))).transaction(store).objectStore(store).count())
  }, [database, store])
