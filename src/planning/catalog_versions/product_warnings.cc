#include "planning/catalog_versions/product_warnings.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "catalog/fare/seat_names.h"
#include "sales/event/itinerary.h"

namespace chepiao {
namespace {

bool defines_product(catalog_snapshot const& catalog, product_kind kind) {
  return std::ranges::count(catalog.products.products, kind, &product::kind) > 0;
}

struct extra_sales {
  timetable const& schedule;
  availability const& seats;
  std::span<departure_id const> open;

  // "2026-11-23 G1 (4)" for each departure that has more units on a segment, by date.
  std::vector<std::string> departures_over(std::string_view extra, int limit) const {
    auto out = std::vector<std::string>{};
    for (auto const id : open) {
      auto const* const counts = seats.find(id);
      auto const* const run = schedule.find(id.service);
      if (counts == nullptr || run == nullptr) {
        continue;
      }
      auto const sold = counts->uses(extra, {stop_index{0}, stop_index{counts->segments()}});
      if (sold > limit) {
        out.push_back(fmt::format("{} {} ({})", to_text(id.day), train_title(run->numbers), sold));
      }
    }
    std::ranges::sort(out);
    return out;
  }
};

std::optional<product_warning> with_departures(product_warning out,
                                               std::span<std::string const> all) {
  constexpr auto kNamedMax = std::size_t{10};
  if (all.empty()) {
    return std::nullopt;
  }
  auto const named = all.first(std::min(all.size(), kNamedMax));
  out.en += fmt::format("{}", fmt::join(named, ", "));
  out.zh += fmt::format("{}", fmt::join(named, "、"));
  if (all.size() > named.size()) {
    out.en += fmt::format(" and {} more", all.size() - named.size());
    out.zh += fmt::format(" 等 {} 个班次", all.size());
  }
  return out;
}

std::optional<product_warning> extra_warning(product const& old,
                                             product_book const& next,
                                             extra_sales const& sold) {
  auto const& name = old.name;
  auto const* const kept = next.find(name.code, product_kind::extra);
  if (kept == nullptr && old.capacity) {
    return with_departures(
        {"extra_deleted",
         fmt::format("“{}” is deleted, but the places that are sold stay valid, on: ",
                     name.name_en),
         fmt::format("“{}”将被删除，但以下班次已售出的名额仍然有效：", name.name_zh)},
        sold.departures_over(name.code, 0));
  }
  auto const limit = kept != nullptr ? kept->capacity : std::nullopt;
  if (!limit || (old.capacity && *old.capacity <= *limit)) {
    return std::nullopt;
  }
  return with_departures(
      {"extra_over_capacity",
       fmt::format("The capacity of “{}” becomes {}. More places are sold, and stay valid, on: ",
                   name.name_en, *limit),
       fmt::format("“{}”的名额将改为 {} 个。以下班次已售出更多名额，这些名额仍然有效：",
                   name.name_zh, *limit)},
      sold.departures_over(name.code, *limit));
}

}  // namespace

bool takes_passes(catalog_snapshot const& catalog) {
  return defines_product(catalog, product_kind::pass);
}

bool takes_vouchers(catalog_snapshot const& catalog) {
  return catalog.limits.vouchers == sale_limits::voucher_rule::on ||
         defines_product(catalog, product_kind::gift_card);
}

std::vector<product_warning> product_warnings(catalog_snapshot const& in_force,
                                              catalog_snapshot const& next,
                                              availability const& seats,
                                              std::span<departure_id const> open) {
  auto out = std::vector<product_warning>{};
  for (auto const& each : in_force.products.products) {
    if (each.kind != product_kind::extra) {
      continue;
    }
    if (auto warning = extra_warning(each, next.products, {in_force.schedule(), seats, open})) {
      out.push_back(*std::move(warning));
    }
  }
  for (auto const& each : next.products.products) {
    for (auto const& name : each.seats) {
      if (has_seat_called(next.schedule(), name)) continue;
      out.push_back({"unknown_seat",
                     fmt::format("No vehicle has the seat “{}” of “{}”.", name, each.name.name_en),
                     fmt::format("没有任何车型有“{}”的座位“{}”。", each.name.name_zh, name)});
    }
  }
  if (takes_vouchers(in_force) && !takes_vouchers(next)) {
    out.push_back({"vouchers_hidden",
                   "The shop and the counter will no longer ask for voucher codes, so gift cards "
                   "and vouchers that have a balance cannot be spent there. To keep taking them, "
                   "switch on Vouchers in the settings.",
                   "售票网站和窗口将不再提供兑换码输入框，尚有余额的礼品卡和代金券将无法使用。"
                   "如需继续接受，请在设置中开启“代金券”。"});
  }
  if (takes_passes(in_force) && !takes_passes(next)) {
    out.push_back({"passes_hidden",
                   "Without a pass among the products, the shop's menu does not lead to passes "
                   "that are still valid. Take the pass off sale instead of deleting it.",
                   "产品中没有通票后，网站菜单将不再显示仍然有效的通票。"
                   "请将通票停售，而不要删除。"});
  }
  return out;
}

}  // namespace chepiao
