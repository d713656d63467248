#include "server/storage/store_problem.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "platform/base/enum_table.h"
#include "server/storage/store_list.h"

namespace chepiao::app {
namespace {

struct store_fault_text {
  std::string_view code;
  std::string_view english;
  std::string_view chinese;
};

store_fault_text const& store_text(store_fault fault) {
  static constexpr auto kTexts = std::to_array<store_fault_text>({
      {"store_missing", "is missing", "缺失"},
      {"store_empty", "is empty", "已被清空"},
      {"store_foreign", "was replaced or belongs to another data folder",
       "已被替换或属于其他数据目录"},
      {"store_damaged", "is damaged or belongs to another data folder", "已损坏或属于其他数据目录"},
  });
  return enum_entry(kTexts, fault);
}

}  // namespace

std::string_view code_of(store_fault fault) {
  return store_text(fault).code;
}

std::string describe(std::filesystem::path const& folder,
                     std::vector<store_problem> const& problems) {
  auto list = std::string{};
  auto names = std::string{};
  auto is_all_derived = true;
  for (auto const& each : problems) {
    auto const& text = store_text(each.fault);
    list += fmt::format("  {}: {} {} ({}){}{}\n", text.code, each.file, text.english, text.chinese,
                        each.detail.empty() ? "" : ": ", each.detail);
    names += ' ' + each.file;
    auto const known = std::ranges::find(all_stores(), each.file, &store_definition::name);
    is_all_derived &= known != all_stores().end() && known->kind == store_kind::read_model;
  }
  if (is_all_derived) {
    return fmt::format(
        "the folder {0} is incomplete (数据目录不完整):\n{1}"
        "No data is lost. Set it aside, and the next start rebuilds it from the journal "
        "(数据没有丢失；移走后，下次启动时会从日志重建):\n"
        "  chepiao accept-loss{2} --data {0}",
        folder.string(), list, names);
  }
  return fmt::format(
      "the folder {0} is incomplete (数据目录不完整):\n{1}"
      "Put the right file back, or restore a backup (请放回正确的文件，或从备份恢复):\n"
      "  chepiao restore BACKUP --data NEW_FOLDER\n"
      "If there is no copy, go on without its data (若没有副本，可确认放弃其中的数据):\n"
      "  chepiao accept-loss{2} --data {0}",
      folder.string(), list, names);
}

}  // namespace chepiao::app
