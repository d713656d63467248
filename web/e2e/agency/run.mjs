// Runs the agency console's stories.
// Usage: node web/e2e/agency/run.mjs [STORY...] [--other-variants | --variant zh-desktop|zh-phone|en-desktop|en-phone]
import { runStories } from '../console/stories.mjs'
import { startAgencyServer } from './fixture.mjs'

process.exit(await runStories('agency', startAgencyServer))
