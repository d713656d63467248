<script setup lang="ts">
// The last cell of a row: whether the draft has edited it, and the buttons to edit and delete it.
import { Copy, Eye, Pencil, Trash2 } from '@lucide/vue'
import EditTag from '../catalog/EditTag.vue'
import type { EditKind } from '../catalog/types'
import { useDeletion } from '../catalog/useEntityList'
import { useWorkingDraft } from '../catalog/workingDraft'
import IconButton from './form/IconButton.vue'

defineProps<{ name: string; edited?: EditKind | null; copyable?: boolean; remove?: () => Promise<unknown> }>()
defineEmits<{ edit: []; copy: [] }>()

const draft = useWorkingDraft()
const confirmDeletion = useDeletion()
</script>

<template>
  <div class="-my-1 flex flex-wrap items-center justify-end sm:flex-nowrap">
    <EditTag :edit="edited" class="me-1" />
    <div class="flex">
      <slot />
      <IconButton :icon="draft.editable ? Pencil : Eye" :label="$t(draft.editable ? 'c.pricing.editNamed' : 'c.pricing.viewNamed', { name })" @click="$emit('edit')" />
      <IconButton v-if="copyable && draft.editable" :icon="Copy" :label="$t('c.pricing.copyNamed', { name })" @click="$emit('copy')" />
      <IconButton v-if="remove && draft.editable" :icon="Trash2" :label="$t('c.pricing.deleteNamed', { name })" @click="confirmDeletion(name, remove)" />
    </div>
  </div>
</template>
