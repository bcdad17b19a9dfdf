/** The code of the guided tour in the manual. */
@NullMarked
package com.example.tour;

import org.jspecify.annotations.NullMarked;
