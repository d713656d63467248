#include <algorithm>

#include <fmt/format.h>

#include "cli/watch/order_forms.h"

namespace chepiao::upstream {
namespace {

std::string without_dashes(std::string day) {
  std::erase(day, '-');
  return day;
}

class transfer_forms final : public order_forms {
 public:
  explicit transfer_forms(order_wish const& wish) : wish_{wish} {
    for (auto const& each : wish.train.parts) {
      auto const day = without_dashes(each.day);
      auto const seat = letter_for(*wish.seat, each.number);
      trains_ += fmt::format("{},{},{},{},{},{}#", each.number, seat, wish.seat->chinese, day,
                             each.from, each.to);
      queues_ += fmt::format("{}{}|{}|{}|{}|{}|{}|{}|00|{}|{}", queues_.empty() ? "" : "#", day,
                             each.id, each.number, seat, each.from, each.to, each.left,
                             wish.seat->chinese, each.location);
      any_seats_ += each.number + "_*#";
    }
  }

  std::string_view page() const override { return "lcConfirmPassenger/initLc"; }
  std::string_view tour() const override { return "lc"; }
  form choose() const override {
    return {"lcQuery/submitOrderRequest",
            {{"secretStr", plain_secret(wish_.train)},
             {"train_date", "undefined"},
             {"back_train_date", "undefined"},
             {"tour_flag", "lc"},
             {"purpose_codes", "ADULT"},
             {"query_from_station_name", wish_.from},
             {"query_to_station_name", wish_.to}}};
  }
  form check() const override {
    return {"lcConfirmPassenger/checkOrderInfo",
            {{"cancel_flag", "2"},
             {"bed_level_order_num", std::string(30, '0')},
             {"passengerTicketStr", tickets_text(wish_, "")},
             {"oldPassengerStr", trains_},
             {"tour_flag", "lc"},
             {"sessionId", ""},
             {"sig", ""},
             {"scene", "nc_login"}}};
  }
  form count(order_page const&) const override {
    return {"lcConfirmPassenger/getQueueCount", {{"dataStr", queues_}}};
  }
  form confirm(order_page const& page, std::string const& code) const override {
    auto const& first = wish_.train.parts.front();
    return {"lcConfirmPassenger/confirmLCForQueue",
            {{"passengerTicketStr", tickets_text(wish_, "")},
             {"oldPassengerStr", trains_},
             {"randCode", code},
             {"purpose_codes", "00"},
             {"key_check_isChange", page.key},
             {"leftTicketStr", first.left},
             {"train_location", first.location},
             {"choose_seats", any_seats_},
             {"is_jy", "N"},
             {"is_cj", "N"},
             {"encryptedData", ""},
             {"seatDetailType", any_seats_},
             {"roomType", "00"}}};
  }

 private:
  order_wish const& wish_;
  std::string trains_;     // with the seat of each
  std::string queues_;     // the same for who counts what is left
  std::string any_seats_;  // wherever these are
};

}  // namespace

std::unique_ptr<order_forms> transfer_forms_of(order_wish const& wish) {
  return std::make_unique<transfer_forms>(wish);
}

}  // namespace chepiao::upstream
