#include "server/v1/invoice_issuer.h"

#include <algorithm>
#include <iterator>
#include <string>
#include <tuple>
#include <utility>

#include "platform/base/await_result.h"

namespace chepiao::api::v1 {
namespace {

std::string content_of(paper_invoice const& i) {
  auto out = std::string{};
  for (auto const b : to_bytes(i)) {
    out += static_cast<char>(b);
  }
  return out;
}

}  // namespace

std::vector<paper_invoice> read_kept(std::vector<kept_invoice> const& kept) {
  auto out = std::vector<paper_invoice>{};
  for (auto const& each : kept) {
    out.push_back(invoice_in(std::as_bytes(std::span{each.content})));
    out.back().number = each.number;
  }
  return out;
}

result<std::vector<paper_invoice>> invoice_issuer::settle(
    order_view const& order, std::optional<invoice_request> const& buyer) const {
  auto const date = to_text(schedule.today(now));
  auto kept = stored.of(order.order);
  auto const missing = invoice_maker{terms, schedule, read_kept(kept), date}.next(
      with_earlier_tax(order, earlier_rates, schedule), buyer);
  if (!missing.empty()) {
    auto entry = invoice_book::entry{
        .order = order.order,
        .account = order.account,
        .year = std::stoi(date),
        .known = kept.size(),
        .contents = {},
        .ordered_at = order.created_at,
        .tests = static_cast<std::size_t>(std::ranges::count_if(missing, &paper_invoice::is_test))};
    std::ranges::transform(missing, std::back_inserter(entry.contents), content_of);
    kept = TRY(await_result<std::vector<kept_invoice>>(
        [&](auto done) { stored.keep(std::move(entry), std::move(done)); }));
  }
  return read_kept(kept);
}

result<std::vector<paper_invoice>> invoice_issuer::settle(
    std::span<order_view const> orders, std::optional<invoice_request> const& buyer) const {
  auto out = std::vector<paper_invoice>{};
  for (auto const& order : orders) {
    auto own = TRY(settle(order, buyer));
    if (own.empty() && !buyer && !out.empty()) {
      own = TRY(settle(order, invoice_request{out.back().buyer, out.back().in}));
    }
    std::ranges::move(own, std::back_inserter(out));
  }
  // A number has more than six digits after a restore.
  std::ranges::sort(out, {}, [](paper_invoice const& each) {
    return std::tuple{each.number.substr(0, each.number.find('-')), each.number.size(),
                      each.number};
  });
  return out;
}

}  // namespace chepiao::api::v1
