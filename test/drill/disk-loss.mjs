// The data folder is destroyed during sales, and restored from the bucket. The restored server then sells, and is destroyed in turn.
import { randomInt } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { S3Server } from '../support/s3-server.mjs'
import { OffsiteShop, runAside } from './offsite-shop.mjs'
import { newFolder, removeFolder } from './server.mjs'

export const title = 'disk-loss: a restore from the bucket has every order but the last seconds, and lists the later payments'

const lossMsMax = 5000

async function loseDisk(shop, totals) {
  let isLost = false
  const selling = shop.sell(() => isLost)
  await Promise.race([selling, sleep(randomInt(totals.sellingMsMax))])
  isLost = true
  const lostAt = Date.now()
  await shop.close()
  await selling
  removeFolder(shop.data)

  const restored = await shop.restore(shop.data, ['--take-over'])
  if (restored.code !== 0) throw new Error(restored.text)
  const verified = await runAside(['verify', '--all', '--data', shop.data])
  if (verified.code !== 0) totals.unclean.push(verified.text)
  await shop.start()
  const sales = shop.sales.splice(0)
  for (const sale of sales) {
    const isWhole = await shop.isWhole(sale)
    const isListed = restored.text.includes(sale.payment)
    if (!isWhole && sale.acknowledgedAt < restored.until) totals.broken.push(sale)
    if (!isListed && (!isWhole || sale.paidAt > restored.until + 1000)) totals.unlisted.push(sale)
    if (sale.acknowledgedAt >= restored.until && (isListed || !isWhole)) totals.lossMs = Math.max(totals.lossMs, lostAt - sale.acknowledgedAt)
    ++totals[isListed ? 'listed' : 'whole']
  }
  // A few old ones go through every later restore.
  shop.sales.push(...sales.filter(({ acknowledgedAt }) => acknowledgedAt < restored.until).slice(0, 5))
}

export async function drill(check, { short }) {
  const [shops, rounds] = short ? [1, 3] : [4, 25]
  const folder = newFolder('disk-loss')
  const s3 = await S3Server.start(folder)
  const totals = { sellingMsMax: short ? 6000 : 12_000, whole: 0, listed: 0, lossMs: 0, broken: [], unlisted: [], unclean: [] }
  const opened = []
  try {
    await Promise.all(Array.from({ length: shops }, async (_, index) => {
      const shop = await OffsiteShop.open(folder, `shop-${index}`, s3)
      opened.push(shop)
      await shop.start()
      await shop.sellOne()
      await shop.connect()
      for (let round = 0; round < rounds; ++round) await loseDisk(shop, totals)
    }))
    check(`${shops * rounds} restores: all ${totals.whole} orders up to the stated moment have their names and valid barcodes`, totals.whole > 0 && !totals.broken.length, JSON.stringify(totals.broken))
    check(`each of the ${totals.listed} later payments is listed`, !totals.unlisted.length, JSON.stringify(totals.unlisted))
    check('verify --all is clean each time', !totals.unclean.length, totals.unclean[0])
    if (!short) check(`the oldest missing order was acknowledged ${totals.lossMs} ms before the loss`, totals.lossMs <= lossMsMax)
  } finally {
    for (const shop of opened) await shop.close()
    s3.stop()
    removeFolder(folder)
  }
}
