<script setup lang="ts">
import { computed } from 'vue'
import { refDebounced } from '@vueuse/core'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import FormField from '@/console/ui/FormField.vue'
import PageSection from '@/console/ui/PageSection.vue'
import type { Shop } from '@/features/shop/api'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useLeaveWarning } from '../pricing/useLeaveWarning'
import { shopAdminApi } from './api'
import LogoField from './LogoField.vue'
import ShopPreview from './ShopPreview.vue'
import { useAppearanceForm } from './useAppearanceForm'

const props = defineProps<{ stored: Shop; reload: () => Promise<void> }>()

const access = useAccessStore()
const { form, newLogo, color, isChanged, wasOutdated, discard } = useAppearanceForm(() => props.stored, props.reload)
const mayRename = computed(() => access.may('getOperatorSettings') && access.may('changeOperatorSettings'))
const logo = computed(() => {
  if (newLogo.value === undefined) return props.stored.appearance.images.logo
  return newLogo.value ? { url: newLogo.value.src, width: newLogo.value.naturalWidth, height: newLogo.value.naturalHeight } : undefined
})

const previewColor = refDebounced(computed(() => (color.value === undefined ? props.stored.appearance.color : color.value)), 150)
const palette = useResource((signal) => shopAdminApi.palette(previewColor.value ?? undefined, signal), { watch: previewColor })

useLeaveWarning(() => isChanged.value)
</script>

<template>
  <div class="grid items-start gap-4 lg:grid-cols-[2fr_3fr]">
    <PageSection :heading="$t('c.shop.appearance.brand')">
      <form class="space-y-5" novalidate @submit.prevent="form.submit">
        <FormField v-model="form.values.name" :label="$t('c.shop.appearance.name')" :hint="$t('c.shop.appearance.nameHint')" :error="form.errors.name" :disabled="!mayRename" />
        <div class="flex items-start gap-2">
          <FormField
            v-model="form.values.color"
            class="grow"
            :label="$t('c.shop.appearance.color')"
            :hint="$t('c.shop.appearance.colorHint')"
            :error="form.errors.color"
            :placeholder="$t('c.shop.appearance.defaultColor')"
            spellcheck="false"
          />
          <input
            type="color"
            :value="color ?? palette.data?.color ?? '#000000'"
            :aria-label="$t('c.shop.appearance.pickColor')"
            class="mt-6 h-11 w-14 shrink-0 cursor-pointer rounded-lg border border-field bg-white p-1"
            @input="form.values.color = ($event.target as HTMLInputElement).value"
          />
        </div>
        <LogoField :has-logo="Boolean(logo)" @change="newLogo = $event" />
        <UiNotice v-if="wasOutdated" tone="danger">{{ $t('c.shop.appearance.outdated') }}</UiNotice>
        <UiProblem :problem="form.problem" />
        <div class="flex flex-wrap justify-end gap-2 border-t border-line pt-4">
          <UiButton v-if="isChanged" @click="discard">{{ $t('c.shop.discard') }}</UiButton>
          <UiButton type="submit" variant="primary" :pending="form.pending" :disabled="!isChanged">{{ $t('c.shop.publish') }}</UiButton>
        </div>
      </form>
    </PageSection>
    <PageSection :heading="$t('c.shop.preview')">
      <AsyncContent v-slot="{ data }" :of="palette">
        <ShopPreview :name="form.values.name" :logo="logo" :palette="data" :has-color="previewColor !== null" />
      </AsyncContent>
    </PageSection>
  </div>
</template>
