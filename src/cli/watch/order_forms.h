#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/watch/order_page.h"
#include "cli/watch/wire_order.h"

namespace chepiao::upstream {

// What the steps of an order send, each to which page below /otn. Journeys with a change have pages
// of their own: a host sells both trains as one order.
class order_forms {
 public:
  struct form {
    std::string path;
    std::vector<std::pair<std::string, std::string>> fields;
  };

  virtual ~order_forms() = default;
  virtual std::string_view page() const = 0;  // where the order_page is
  virtual std::string_view tour() const = 0;  // how the queue knows such orders
  virtual form choose() const = 0;
  virtual form check() const = 0;
  virtual form count(order_page const&) const = 0;
  // `code`: what a person read from a picture, mostly nothing.
  virtual form confirm(order_page const&, std::string const& code) const = 0;
};

// For as long as the wish lives.
std::unique_ptr<order_forms> forms_of(order_wish const&);
std::unique_ptr<order_forms> transfer_forms_of(order_wish const&);

// passengerTicketStr, with the letter of a seat or, where the trains are listed apart, without.
std::string tickets_text(order_wish const&, std::string_view seat);

}  // namespace chepiao::upstream
