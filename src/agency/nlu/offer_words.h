#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "agency/nlu/heard.h"
#include "agency/nlu/proposal.h"

namespace chepiao::intents {

// A reader of the words for passenger types, fares and extras: the operator's names and codes, and
// everyday words for them. An everyday word has no code unless the operator sells such a thing.
class offer_words {
 public:
  // `sentence` is in matching form.
  offer_words(surroundings const&, std::string_view sentence);

  // In front of a text in matching form, with its number: "两张学生票", "带自行车". No length:
  // none.
  offer_term read(std::string_view text) const;

 private:
  struct entry {
    std::string word;
    offer_term term;
  };

  void add(std::string word, offer_term const&);

  std::vector<entry> entries_;  // the longest first
};

// Takes the unknown word of "团体票" or "带滑雪板" in a booking for something that is not on sale.
void mark_unknown_offers(heard&);

}  // namespace chepiao::intents
