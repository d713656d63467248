// Runs the operator console's stories.
// Usage: node web/e2e/console/run.mjs [STORY...] [--other-variants | --variant zh-desktop|zh-phone|en-desktop|en-phone]
import { startServer } from './server.mjs'
import { runStories } from './stories.mjs'

process.exit(await runStories('console', startServer))
