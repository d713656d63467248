<script setup lang="ts">
// Test mode: a link for testers, and the test orders that going live ends. A live shop sees it only while it has such orders.
import { useI18n } from 'vue-i18n'
import { useClipboard } from '@vueuse/core'
import { get, post, remove } from '@/api/client'
import { useLoad } from '@/composables/useLoad'
import { confirmAction } from '@/console/composables/confirm'
import { useResource } from '@/console/composables/useResource'
import PageSection from '@/console/ui/PageSection.vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { describeTestSales } from './testSales'

const { isTest } = defineProps<{ isTest: boolean }>()

const { t } = useI18n()
const access = useAccessStore()
const { copy, copied } = useClipboard({ legacy: true })
const sales = useResource((signal) => get('/admin/test-sales', { signal }), { watch: () => isTest })
const { data: link, problem: linkProblem, pending: isMakingLink, load: makeLink } = useLoad(() => post('/admin/preview-links', {}))

async function endSales(): Promise<void> {
  await sales.reload()
  if (!sales.data?.order_count) return
  await confirmAction({
    heading: t('c.goLive.testSales.endHeading'),
    text: t('c.goLive.testSales.ending', { sales: describeTestSales(sales.data) }),
    action: t('c.goLive.testSales.end'),
    danger: true,
    run: () => remove('/admin/test-sales', {}).finally(sales.reload),
  })
}
</script>

<template>
  <PageSection v-if="isTest || sales.data?.order_count" data-section="test-mode" :heading="t(isTest ? 'c.goLive.states.test' : 'c.goLive.testSales.leftOver')">
    <div class="flex flex-col items-start gap-3">
      <template v-if="isTest">
        <p>{{ t('c.goLive.testSales.who') }}</p>
        <UiButton v-if="!link && access.may('createPreviewLink')" :pending="isMakingLink" @click="makeLink">{{ t('c.goLive.testSales.makeLink') }}</UiButton>
        <div v-if="link" class="flex w-full items-center justify-between gap-3 rounded-lg border border-line p-3">
          <code class="text-sm wrap-anywhere">{{ link.url }}</code>
          <UiButton class="shrink-0" @click="copy(link.url)">{{ t(copied ? 'c.goLive.copied' : 'c.goLive.copy') }}</UiButton>
        </div>
      </template>
      <UiProblem :problem="linkProblem ?? sales.problem" />
      <template v-if="sales.data?.order_count">
        <p>{{ t(isTest ? 'c.goLive.testSales.open' : 'c.goLive.testSales.stillOpen', { sales: describeTestSales(sales.data) }) }}</p>
        <ul class="flex flex-wrap gap-x-4 gap-y-1">
          <li v-for="order in sales.data.orders" :key="order.order_id">
            <RouterLink :to="`/orders/${order.order_id}`" class="font-mono text-rail underline">{{ order.reference }}</RouterLink>
          </li>
          <li v-if="sales.data.order_count > sales.data.orders.length">{{ t('c.goLive.testSales.more', { count: sales.data.order_count - sales.data.orders.length }) }}</li>
        </ul>
        <UiButton v-if="access.may('endTestSales')" variant="danger" @click="endSales">{{ t('c.goLive.testSales.end') }}</UiButton>
      </template>
    </div>
  </PageSection>
</template>
