#include "cli/watch/order_forms.h"

#include <chrono>

#include <fmt/chrono.h>
#include <fmt/format.h>

namespace chepiao::upstream {
namespace {

std::string people_text(order_wish const& wish) {
  auto out = std::string{};
  for (auto const& p : wish.people) {
    out += fmt::format("{},{},{},{}_", p.name, p.document_kind, p.document, p.ticket);
  }
  return out;
}

// "Mon Nov 30 2026 00:00:00 GMT+0800 (China Standard Time)", as a browser writes a date.
std::string browser_date(service_day day) {
  auto const at = std::chrono::sys_days{std::chrono::days{day.days}};
  return fmt::format("{:%a %b %d %Y} 00:00:00 GMT+0800 (China Standard Time)",
                     fmt::gmtime(std::chrono::system_clock::to_time_t(at)));
}

class single_forms final : public order_forms {
 public:
  explicit single_forms(order_wish const& wish)
      : wish_{wish}, seat_{letter_for(*wish.seat, wish.train.number)} {}

  std::string_view page() const override { return "confirmPassenger/initDc"; }
  std::string_view tour() const override { return "dc"; }
  form choose() const override {
    auto const day = to_text(wish_.day);
    return {"leftTicket/submitOrderRequest",
            {{"secretStr", plain_secret(wish_.train)},
             {"train_date", day},
             {"back_train_date", day},
             {"tour_flag", "dc"},
             {"purpose_codes", wish_.train.purpose},
             {"query_from_station_name", wish_.from},
             {"query_to_station_name", wish_.to}}};
  }
  form check() const override {
    return {"confirmPassenger/checkOrderInfo",
            {{"cancel_flag", "2"},
             {"bed_level_order_num", std::string(30, '0')},
             {"passengerTicketStr", tickets_text(wish_, seat_)},
             {"oldPassengerStr", people_text(wish_)},
             {"tour_flag", "dc"},
             {"randCode", ""},
             {"whatsSelect", "1"}}};
  }
  form count(order_page const& page) const override {
    auto const& train = wish_.train;
    return {"confirmPassenger/getQueueCount",
            {{"train_date", browser_date(wish_.day)},
             {"train_no", train.id},
             {"stationTrainCode", train.number},
             {"seatType", seat_},
             {"fromStationTelecode", train.from},
             {"toStationTelecode", train.to},
             {"leftTicket", page.left},
             {"purpose_codes", page.purpose},
             {"train_location", page.location}}};
  }
  form confirm(order_page const& page, std::string const& code) const override {
    return {"confirmPassenger/confirmSingleForQueue",
            {{"passengerTicketStr", tickets_text(wish_, seat_)},
             {"oldPassengerStr", people_text(wish_)},
             {"randCode", code},
             {"purpose_codes", page.purpose},
             {"key_check_isChange", page.key},
             {"leftTicketStr", page.left},
             {"train_location", page.location},
             {"choose_seats", page.places.seats},
             {"seatDetailType", page.places.berths},
             {"whatsSelect", "1"},
             {"roomType", "00"},
             {"dwAll", "N"}}};
  }

 private:
  order_wish const& wish_;
  std::string seat_;
};

}  // namespace

std::string tickets_text(order_wish const& wish, std::string_view seat) {
  auto out = std::string{};
  for (auto const& p : wish.people) {
    out += fmt::format("{}{},0,{},{},{},{},{},N,{}", out.empty() ? "" : "_", seat, p.ticket, p.name,
                       p.document_kind, p.document, p.phone, p.secret);
  }
  return out;
}

std::unique_ptr<order_forms> forms_of(order_wish const& wish) {
  return wish.train.parts.empty() ? std::make_unique<single_forms>(wish) : transfer_forms_of(wish);
}

}  // namespace chepiao::upstream
