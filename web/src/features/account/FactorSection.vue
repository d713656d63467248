<script setup lang="ts">
import { reactive, ref, shallowRef } from 'vue'
import { api } from '@/api/endpoints'
import type { FactorSecret, Me } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import CodePicture from '@/features/ticket/CodePicture.vue'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { oneTimeCode } from './accountRules'
import OwnPasswordField from './OwnPasswordField.vue'

const { me } = defineProps<{ me: Me }>()
const emit = defineEmits<{ changed: [] }>()

const drawn = shallowRef<FactorSecret>()
const removing = ref(false)
const paper = shallowRef<string[]>()
const form = reactive({ password: '', code: '' })
const clear = () => Object.assign(form, { password: '', code: '' })

const { run: begin, pending: drawing, problem: drawProblem } = useAsyncAction(async () => {
  clear()
  drawn.value = await api.factorSecret()
})

const { run: enrol, pending: enrolling, problem: enrolProblem } = useAsyncAction(async () => {
  paper.value = await api.enrolFactor({ ...form, code: oneTimeCode(form.code), secret: drawn.value!.secret })
  drawn.value = undefined
  clear()
  emit('changed')
})

const { run: remove, pending, problem } = useAsyncAction(async () => {
  await api.removeFactor(form.password, oneTimeCode(form.code))
  removing.value = false
  paper.value = undefined
  clear()
  emit('changed')
})
</script>

<template>
  <section class="card space-y-4 p-5 sm:p-6">
    <div class="flex flex-wrap items-center justify-between gap-3">
      <div class="min-w-0">
        <h2 class="text-xl font-semibold">{{ $t('factor.heading') }}</h2>
        <p class="text-sm" :class="me.second_factor ? 'text-rail' : 'text-muted'">
          {{ me.second_factor ? $t('factor.on') : $t('factor.off') }}
        </p>
      </div>
      <UiButton v-if="!me.second_factor && !drawn" :pending="drawing" @click="begin()">{{ $t('factor.turnOn') }}</UiButton>
      <UiButton v-if="me.second_factor && !removing" @click="removing = true">{{ $t('factor.turnOff') }}</UiButton>
    </div>
    <UiProblem :problem="drawProblem" />
    <div v-if="paper" class="space-y-3">
      <UiNotice tone="warn">{{ $t('factor.paper') }}</UiNotice>
      <ul class="grid grid-cols-2 gap-x-6 gap-y-1 font-mono" :aria-label="$t('factor.paperCodes')">
        <li v-for="code in paper" :key="code">{{ code }}</li>
      </ul>
    </div>
    <form v-if="drawn" class="space-y-4" novalidate @submit.prevent="enrol()">
      <p>{{ $t('factor.scan') }}</p>
      <CodePicture :svg="drawn.qr_svg" :label="$t('factor.picture')" class="mx-auto aspect-square w-52" />
      <p class="text-sm text-muted">{{ $t('factor.type') }} <code class="break-all text-ink" data-test="secret">{{ drawn.secret }}</code></p>
      <UiTextField v-model="form.code" :label="$t('factor.code')" autocomplete="one-time-code" :maxlength="16" />
      <OwnPasswordField v-model="form.password" :phone="me.sign_in_phone" />
      <UiProblem :problem="enrolProblem" />
      <UiButton type="submit" variant="primary" :pending="enrolling" :disabled="!form.code || !form.password">{{ $t('factor.turnOn') }}</UiButton>
    </form>
    <form v-if="removing" class="space-y-4" novalidate @submit.prevent="remove()">
      <UiTextField v-model="form.code" :label="$t('factor.code')" :hint="$t('factor.codeHint')" autocomplete="one-time-code" :maxlength="16" />
      <OwnPasswordField v-model="form.password" :phone="me.sign_in_phone" />
      <UiProblem :problem="problem" />
      <UiButton type="submit" variant="danger" :pending="pending" :disabled="!form.code || !form.password">{{ $t('factor.turnOff') }}</UiButton>
    </form>
  </section>
</template>
