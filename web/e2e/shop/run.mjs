// Runs the shop's stories.
// Usage: node web/e2e/shop/run.mjs [STORY...] [--other-variants | --variant zh-desktop|zh-phone|en-desktop|en-phone]
import { startServer } from '../console/server.mjs'
import { runStories } from '../console/stories.mjs'

process.exit(await runStories('shop', startServer))
