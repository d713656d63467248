#include "cli/watch/wire_order.h"

#include <algorithm>
#include <array>

#include "cli/watch/order_forms.h"
#include "cli/watch/watch_file.h"
#include "platform/text/json_members.h"

namespace chepiao::upstream {
namespace {

namespace json = boost::json;
using trouble_kind = trouble::kind;
using fields = std::vector<std::pair<std::string, std::string>>;

constexpr auto kBetweenLooks = milliseconds{2'000};
constexpr auto kLooksMax = 150;

or_trouble<void> taken(or_trouble<json::value> const& answer) {
  if (!answer) {
    return std::unexpected{answer.error()};
  }
  return stringified_at(*answer, "submitStatus") == "true"
             ? or_trouble<void>{}
             : in_trouble(trouble_kind::refused, stringified_at(*answer, "errMsg"));
}

// "5,0": seats and places to stand; "充足": plenty. Who wanted a seat is not to stand.
or_trouble<void> room_told(or_trouble<json::value> const& answer, seat_kind const& seat) {
  if (!answer) {
    return std::unexpected{answer.error()};
  }
  constexpr auto kStanding = 'W';
  auto const left = stringified_at(*answer, "ticket");
  auto const seats = std::string_view{left}.substr(0, left.find(','));
  auto const is_full = seat.letter == kStanding ? left == "0" || left == "0,0" : seats == "0";
  return is_full || stringified_at(*answer, "op_2") == "true"
             ? in_trouble(trouble_kind::refused, "余票不足")
             : or_trouble<void>{};
}

class purchase {
 public:
  purchase(wire_session& with, order_wish const& wish, answerer const& answers, patience& waiting)
      : with_{with}, wish_{wish}, answers_{answers}, waiting_{waiting}, forms_{forms_of(wish)} {}

  or_trouble<void> choose();
  or_trouble<void> check();
  or_trouble<void> confirm();
  or_trouble<std::string> wait();

 private:
  or_trouble<json::value> send(order_forms::form form) {
    form.fields.emplace_back("_json_att", "");
    form.fields.emplace_back("REPEAT_SUBMIT_TOKEN", page_.token);
    return with_.step(std::move(form.path), std::move(form.fields), waiting_);
  }
  liked_places places_in(json::value const& checked) const;
  std::string read_picture();

  wire_session& with_;
  order_wish const& wish_;
  answerer const& answers_;
  patience& waiting_;
  std::unique_ptr<order_forms> forms_;
  order_page page_;
  std::string code_;  // letters of a picture that the host wants read
};

or_trouble<void> purchase::choose() {
  auto choice = forms_->choose();
  auto const chosen = with_.step(std::move(choice.path), std::move(choice.fields), waiting_);
  if (!chosen) {
    return std::unexpected{chosen.error()};
  }
  auto const text = with_.page(std::string{forms_->page()}, "globalRepeatSubmitToken", waiting_);
  if (!text) {
    return std::unexpected{text.error()};
  }
  auto read = read_order_page(*text);
  if (!read) {
    return in_trouble(trouble_kind::not_understood, std::string{forms_->page()});
  }
  page_ = *std::move(read);
  return {};
}

or_trouble<void> purchase::check() {
  auto const checked = send(forms_->check());
  if (auto fine = taken(checked); !fine) {
    return fine;
  }
  if (stringified_at(*checked, "ifShowPassCode") == "Y" && !wish_.is_dry) {
    code_ = read_picture();
  }
  page_.places = places_in(*checked);
  return room_told(send(forms_->count(page_)), *wish_.seat);
}

// A host that lets nobody choose on this train may refuse an order that does.
liked_places purchase::places_in(json::value const& checked) const {
  auto out = liked_places_of(wish_.places, *wish_.seat, wish_.people.size());
  auto const classes = stringified_at(checked, "choose_Seats");
  if (stringified_at(checked, "canChooseSeats") == "N" ||
      (!classes.empty() && !classes.contains(wish_.seat->letter))) {
    out.seats.clear();
  }
  if (stringified_at(checked, "canChooseBeds") == "N") {
    out.berths = liked_places{}.berths;
  }
  return out;
}

// Nothing when nobody reads it in time: some hosts let such orders wait instead.
std::string purchase::read_picture() {
  auto picture = with_.picture("passcodeNew/getPassCodeNew",
                               {{"module", "passenger"}, {"rand", "randp"}}, waiting_);
  if (!picture) {
    return {};
  }
  auto const read = answers_({.what = challenge::kind::letters, .picture = *std::move(picture)});
  return read && read->contains("randCode") ? read->at("randCode") : std::string{};
}

// Who misread the letters gets others, once.
or_trouble<void> purchase::confirm() {
  auto const asked = taken(send(forms_->confirm(page_, code_)));
  auto const is_misread = !asked && !code_.empty() && asked.error().what == trouble_kind::refused &&
                          asked.error().said.contains("验证");
  code_ = is_misread ? read_picture() : "";
  return code_.empty() ? asked : taken(send(forms_->confirm(page_, code_)));
}

// waitTime: -2 and -3 are the end without an order, -100 is "ask again".
or_trouble<std::string> purchase::wait() {
  for (auto i = 0; i < kLooksMax; ++i) {
    auto const answer = with_.step("confirmPassenger/queryOrderWaitTime",
                                   {{"random", std::to_string(i)},
                                    {"tourFlag", std::string{forms_->tour()}},
                                    {"REPEAT_SUBMIT_TOKEN", page_.token}},
                                   waiting_);
    if (answer) {
      if (auto number = stringified_at(*answer, "orderId"); !number.empty()) {
        return number;
      }
      if (auto const time = stringified_at(*answer, "waitTime"); time == "-2" || time == "-3") {
        return in_trouble(trouble_kind::refused, stringified_at(*answer, "msg"));
      }
    } else if (answer.error().what == trouble_kind::stopping ||
               answer.error().what == trouble_kind::signed_out) {
      break;
    }
    if (!waiting_.wait(kBetweenLooks)) {
      break;
    }
  }
  return in_trouble(trouble_kind::not_known);
}

// Nothing but a clear "no" is a "no" once the order has been asked for.
trouble after_asking(trouble why) {
  return why.what == trouble_kind::refused || why.what == trouble_kind::too_often
             ? why
             : trouble{trouble_kind::not_known, why.said};
}

// Of no use to its owner any more, or no seat yet.
bool is_no_seat(std::string_view state) {
  constexpr auto kWords =
      std::to_array<std::string_view>({"退票", "取消", "过期", "已改签", "候补"});
  return std::ranges::any_of(kWords, [&](auto word) { return state.contains(word); });
}

template <typename List, typename Value>
void add_once(List& to, Value value) {
  if (std::ranges::find(to, value) == to.end()) {
    to.push_back(std::move(value));
  }
}

seat_kind const* seat_of_ticket(json::value const& ticket) {
  if (stringified_at(ticket, "seat_name") == "无座") {
    return seat_kind_of("standing");
  }
  auto const code = stringified_at(ticket, "seat_type_code");
  auto const* const found =
      std::ranges::find(kSeatKinds, code.size() == 1 ? code.front() : '?', &seat_kind::letter);
  return found == kSeatKinds.end() ? seat_kind_of(stringified_at(ticket, "seat_type_name")) : found;
}

own_order read_order(json::value const& order) {
  auto out = own_order{};
  out.number = stringified_at(order, "sequence_no");
  auto const text_or = [&order](std::string_view key, std::string const& otherwise) {
    auto const text = stringified_at(order, key);
    return text.empty() ? otherwise : text;
  };
  out.booking = stringified_at(order, "booking_no");
  out.reference = text_or("reference", out.number);
  out.price = text_or("amount_due", stringified_at(order, "ticket_total_price_page"));
  out.currency = text_or("currency", "CNY");
  for (auto const& each : array_at(order, "tickets")) {
    auto const* const train = member_at(each, "stationTrainDTO");
    auto const* const who = member_at(each, "passengerDTO");
    if (train == nullptr || who == nullptr ||
        is_no_seat(stringified_at(each, "ticket_status_name"))) {
      continue;
    }
    constexpr auto kUpToMinutes = std::string_view{"2026-12-24 09:00"}.size();
    out.pay_by = moment_of_text(stringified_at(each, "pay_limit_time").substr(0, kUpToMinutes));
    auto const* const seat = seat_of_ticket(each);
    out.seat = out.rides.empty() || out.seat == seat ? seat : nullptr;
    add_once(out.rides, own_ride{.leaves = stringified_at(each, "start_train_date_page"),
                                 .train = stringified_at(*train, "station_train_code"),
                                 .from = stringified_at(*train, "from_station_name"),
                                 .to = stringified_at(*train, "to_station_name")});
    out.passengers.push_back(
        {stringified_at(*who, "passenger_name"), stringified_at(*who, "passenger_id_no")});
    add_once(out.people, out.passengers.back().name);
  }
  std::ranges::sort(out.rides, {}, &own_ride::leaves);
  return out;
}

// A queue that ended badly is still told, with a negative time; -100 is "ask again".
bool has_failed(json::value const& queued) {
  auto const time = stringified_at(queued, "waitTime");
  return time.starts_with('-') && time != "-100";
}

}  // namespace

std::string letter_for(seat_kind const& seat, std::string_view train) {
  constexpr auto kStanding = 'W';
  auto const is_fast = train.starts_with('G') || train.starts_with('D') || train.starts_with('C');
  return {seat.letter != kStanding ? seat.letter : is_fast ? 'O' : '1'};
}

or_trouble<std::string> place_order(wire_session& with,
                                    order_wish const& wish,
                                    answerer const& answers,
                                    std::function<bool()> const& may_submit,
                                    patience& waiting) {
  auto order = purchase{with, wish, answers, waiting};
  for (auto const step : {&purchase::choose, &purchase::check}) {
    if (auto done = (order.*step)(); !done) {
      return std::unexpected{std::move(done).error()};
    }
  }
  if (wish.is_dry) {
    return std::string{};
  }
  if (!waiting.wait(milliseconds{0}) || !may_submit()) {
    return in_trouble(trouble_kind::stopping);
  }
  if (auto asked = order.confirm(); !asked) {
    return std::unexpected{after_asking(std::move(asked).error())};
  }
  return order.wait();
}

or_trouble<account_orders> unpaid_orders(wire_session& with, patience& waiting) {
  auto out = account_orders{};
  auto const unpaid = with.step("queryOrder/queryMyOrderNoComplete", {{"_json_att", ""}}, waiting);
  if (!unpaid) {
    return std::unexpected{unpaid.error()};
  }
  for (auto const& each : array_at(*unpaid, "orderDBList")) {
    if (auto order = read_order(each); !order.rides.empty()) {
      out.all.push_back(std::move(order));
    }
  }
  auto const* const queued = member_at(*unpaid, "orderCacheDTO");
  out.is_one_queued = queued != nullptr && !queued->is_null() && !has_failed(*queued);
  return out;
}

service_day oldest_order_day(wire_session& with, service_day today) {
  constexpr auto kDaysBackMin = 30;
  return today + -std::max(kDaysBackMin, with.line().info().value_or(server_info{}).presale_days);
}

or_trouble<account_orders> own_orders(wire_session& with, service_day today, patience& waiting) {
  auto unpaid = unpaid_orders(with, waiting);
  if (!unpaid) {
    return unpaid;
  }
  auto out = *std::move(unpaid);
  auto const paid = with.step("queryOrder/queryMyOrder",
                              {{"come_from_flag", "my_order"},
                               {"pageIndex", "0"},
                               {"pageSize", "50"},
                               {"query_where", "G"},
                               {"queryStartDate", to_text(oldest_order_day(with, today))},
                               {"queryEndDate", to_text(today)},
                               {"queryType", "1"},
                               {"sequeue_train_name", ""}},
                              waiting);
  if (!paid) {
    return std::unexpected{paid.error()};
  }
  for (auto const& each : array_at(*paid, "OrderDTODataList")) {
    auto order = read_order(each);
    auto const is_new = std::ranges::find(out.all, order.number, &own_order::number) ==
                        out.all.end();  // some hosts list all of them here
    if (is_new && !order.rides.empty()) {
      order.is_paid = true;
      out.all.push_back(std::move(order));
    }
  }
  return out;
}

or_trouble<void> change_order(wire_session& with,
                              std::string const& number,
                              train_row const& train,
                              seat_kind const& seat,
                              patience& waiting) {
  auto const answer = with.step("queryOrder/changeTickets",
                                {{"sequence_no", number},
                                 {"secretStr", plain_secret(train)},
                                 {"seatType", letter_for(seat, train.number)}},
                                waiting);
  return answer ? or_trouble<void>{} : std::unexpected{answer.error()};
}

or_trouble<void> cancel_order(wire_session& with, std::string const& number, patience& waiting) {
  auto const answer = with.step(
      "queryOrder/cancelNoCompleteMyOrder",
      {{"sequence_no", number}, {"cancel_flag", "cancel_order"}, {"_json_att", ""}}, waiting);
  if (!answer) {
    return std::unexpected{answer.error()};
  }
  return stringified_at(*answer, "existError") == "N"
             ? or_trouble<void>{}
             : in_trouble(trouble_kind::refused, stringified_at(*answer, "errorMsg"));
}

}  // namespace chepiao::upstream
