#include "sales/read_model/funding.h"

#include <algorithm>
#include <ranges>

#include "sales/event/tender_names.h"
#include "sales/read_model/agency_funding.h"

namespace chepiao {
namespace {

void add_by_source(std::vector<funding_share>& sums, funding_share const& share) {
  // The operator may have renamed a tender in between.
  auto const known = std::ranges::find_if(sums, [&](funding_share const& each) {
    return each.source.method == share.source.method &&
           each.source.tender.code == share.source.tender.code &&
           each.source.voucher == share.source.voucher;
  });
  if (known == sums.end()) {
    sums.push_back(share);
  } else {
    known->amount += share.amount;
  }
}

}  // namespace

stored_funding funding_of(order_record const& order) {
  auto out = order.funding;
  if (out.left.empty() && order.replaces.empty() && order.vouchers.redeemed == minor_units{} &&
      !order.money_lines.empty()) {
    auto const& paid = order.money_lines.front();
    if (paid.what == money_move::paid && paid.method != payment_method::counter) {
      out.left.push_back({.source = {.method = paid.method}, .amount = paid.amount});
    }
  }
  return out;
}

void add_funding(std::vector<funding_share>& left, funding_share const& share) {
  // The sandbox gets what no real payment is left for.
  left.insert(share.source.method == payment_method::sandbox ? left.begin() : left.end(), share);
}

std::vector<funding_share> take_funding(std::vector<funding_share>& left, minor_units amount) {
  auto out = std::vector<funding_share>{};
  for (auto i = left.size(); i-- > 0;) {
    if (auto const taken = std::min(left[i].amount, amount); taken > minor_units{}) {
      left[i].amount = left[i].amount - taken;
      amount = amount - taken;
      out.push_back({left[i].source, taken});
    }
  }
  return out;
}

minor_units replace_tender(std::vector<funding_share>& left,
                           std::string_view from,
                           tender_share const& to) {
  auto replaced = minor_units{};
  for (auto i = left.size(); i-- > 0;) {
    auto const taken = std::min(left[i].amount, to.amount - replaced);
    if (!left[i].source.is_tender(from) || taken <= minor_units{}) continue;
    replaced += taken;
    if (taken == left[i].amount) {
      left[i].source.tender = to.tender;
    } else {
      left[i].amount = left[i].amount - taken;
      left.push_back({{.method = payment_method::counter, .tender = to.tender}, taken});
    }
  }
  return replaced;
}

minor_units sum_of_shares(std::span<funding_share const> shares) {
  auto sum = minor_units{};
  for (auto const& each : shares) {
    sum += each.amount;
  }
  return sum;
}

std::optional<booking_refunds> refunds_of(stored_booking const& booking) {
  auto out = booking_refunds{};
  auto returned = minor_units{};
  for (auto const& line : booking.money) {
    if (line.what == money_move::returned) returned += line.amount;
  }
  for (auto const& order : booking.orders) {
    returned = returned - order.vouchers.credited;
    out.due_at_counter = out.due_at_counter - order.funding.paid_out;
    for (auto const& [at, share] : order.funding.refunds) {
      add_by_source(out.shares, share);
      if (share.source.method == payment_method::counter &&
          !share.source.is_tender(kOnAccountCode)) {
        out.due_at_counter += share.amount;
      }
    }
  }
  if (sum_of_shares(out.shares) != returned) return std::nullopt;
  return out;
}

std::vector<funding_share> refund_split(stored_booking const& booking,
                                        instant at,
                                        minor_units amount) {
  auto out = std::vector<funding_share>{};
  for (auto const& order : booking.orders) {
    for (auto const& each : order.funding.refunds) {
      if (each.at == at) add_by_source(out, each.share);
    }
  }
  if (sum_of_shares(out) != amount) out.clear();
  return out;
}

std::vector<funding_share> shares_by_source(refund_route const& route) {
  auto out = std::vector<funding_share>{};
  for (auto const& each : route) {
    add_by_source(out, shown_share_of(each));
  }
  return out;
}

std::vector<funding_share> funding_left(stored_booking const& booking) {
  auto out = std::vector<funding_share>{};
  for (auto const& order : booking.orders) {
    for (auto const& each : order.funding.left) {
      add_by_source(out, each);
    }
  }
  // What a replacement has got is no longer left of the voucher that paid.
  auto replaced = minor_units{};
  std::erase_if(out, [&](funding_share const& each) {
    if (!is_replacement_voucher(booking, each.source.voucher)) return false;
    replaced = replaced - each.amount;
    return true;
  });
  for (auto& each : std::views::reverse(out)) {
    if (each.source.method != payment_method::voucher) continue;
    auto const taken = std::min(each.amount, replaced);
    each.amount = each.amount - taken;
    replaced = replaced - taken;
  }
  return out;
}

bool is_replacement_voucher(stored_booking const& booking, voucher_id voucher) {
  auto const has_paid = [&](funding_share const& each) {
    return each.source.voucher == voucher && each.amount >= minor_units{};
  };
  return voucher != voucher_id{} &&
         std::ranges::none_of(booking.orders, [&](stored_order const& order) {
           return std::ranges::any_of(order.funding.left, has_paid);
         });
}

}  // namespace chepiao
